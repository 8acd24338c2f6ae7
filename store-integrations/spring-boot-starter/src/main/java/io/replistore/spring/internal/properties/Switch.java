package io.replistore.spring.internal.properties;

import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.ServiceOptions;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.settings.StoreKind;
import java.util.Optional;
import org.springframework.core.env.Environment;

/** What the properties turn on or off by the presence of a bean. An empty value is unset. */
public enum Switch {
  /** The starter opens a store. */
  STORE,
  /** The instance is a client. */
  CLIENT,
  /** The gateway is enabled, explicitly or by its address or its console. */
  GATEWAY,
  /** The store is a property source. */
  PROPERTY_SOURCE,
  /** The instance registers as a service. */
  REGISTRATION,
  /** Spring Boot's rule for health indicators, whose annotation moved between 3.5 and 4. */
  HEALTH,
  /** The application has granted unrestricted access to the endpoint, rather than by default. */
  MEMBERSHIP_ACCESS,
  /** The endpoint changes configurations. */
  CONFIG_CHANGES;

  boolean isOn(Environment environment) {
    return switch (this) {
      case STORE -> PropertyReader.value(environment, StarterOptions.ENABLED);
      case CLIENT -> PropertyReader.value(environment, StarterOptions.MODE) == StoreKind.CLIENT;
      case GATEWAY ->
          ServiceOptions.gatewayEnabledBy(option -> PropertyReader.find(environment, option))
              .isPresent();
      case PROPERTY_SOURCE ->
          PropertyReader.find(environment, StarterOptions.CONFIG_PREFIX).isPresent();
      case REGISTRATION ->
          PropertyReader.find(environment, StarterOptions.REGISTRATION_SERVICE)
              .filter(service -> !service.equalsIgnoreCase("false"))
              .isPresent();
      case HEALTH ->
          flag(environment, "management.health.replistore.enabled")
              .or(() -> flag(environment, "management.health.defaults.enabled"))
              .orElse(true);
      case MEMBERSHIP_ACCESS ->
          PropertyReader.text(environment, "management.endpoint.replistore.access")
              .filter("unrestricted"::equalsIgnoreCase)
              .isPresent();
      case CONFIG_CHANGES ->
          flag(environment, "management.endpoint.replistore.config-changes").orElse(false);
    };
  }

  private static Optional<Boolean> flag(Environment environment, String name) {
    return PropertyReader.text(environment, name).map(text -> Format.FLAG.parse(name, text));
  }
}
