package io.replistore.spring.internal.properties;

import io.replistore.core.internal.common.settings.Format;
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

  static final String ENABLED = "replistore.enabled";

  boolean isOn(Environment environment) {
    return switch (this) {
      case STORE -> flag(environment, ENABLED).orElse(true);
      case CLIENT -> ClientProperties.isClientMode(environment);
      case GATEWAY -> gatewayEnabledBy(environment).isPresent();
      case PROPERTY_SOURCE ->
          PropertyReader.text(environment, "replistore.config.prefix").isPresent();
      case REGISTRATION ->
          PropertyReader.text(environment, "replistore.registration.service")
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

  /** The property that enables the gateway; empty if it is disabled. */
  public static Optional<String> gatewayEnabledBy(Environment environment) {
    String enabled = "replistore.gateway.enabled";
    String listen = "replistore.gateway.listen";
    String console = "replistore.gateway.console";
    String operations = "replistore.gateway.console-operations";
    String changes = "replistore.gateway.console-config-changes";
    Optional<Boolean> explicit = flag(environment, enabled);
    if (explicit.isPresent()) {
      return explicit.filter(isOn -> isOn).map(isOn -> enabled);
    }
    return PropertyReader.text(environment, listen)
        .map(address -> listen)
        .or(() -> flag(environment, console).filter(isOn -> isOn).map(isOn -> console))
        .or(() -> flag(environment, operations).filter(isOn -> isOn).map(isOn -> operations))
        .or(() -> flag(environment, changes).filter(isOn -> isOn).map(isOn -> changes));
  }

  private static Optional<Boolean> flag(Environment environment, String name) {
    return PropertyReader.text(environment, name)
        .map(text -> (Boolean) Format.FLAG.parse(name, text));
  }
}
