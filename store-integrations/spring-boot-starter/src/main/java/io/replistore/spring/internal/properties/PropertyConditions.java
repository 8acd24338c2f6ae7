package io.replistore.spring.internal.properties;

import io.replistore.core.internal.common.settings.Format;
import java.util.Optional;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Conditions that, unlike {@code ConditionalOnProperty}, treat an empty value as unset. */
public final class PropertyConditions {
  private PropertyConditions() {}

  private static Optional<Boolean> flag(Environment environment, String name) {
    return PropertyReader.text(environment, name)
        .map(text -> (Boolean) Format.FLAG.parse(name, text));
  }

  /** The instance registers as a service. */
  public static final class Registration implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return PropertyReader.text(context.getEnvironment(), "replistore.registration.service")
          .filter(service -> !service.equalsIgnoreCase("false"))
          .isPresent();
    }
  }

  /** The instance is a client. */
  public static final class Client implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return ClientProperties.isClientMode(context.getEnvironment());
    }
  }

  /** The instance is not a client. */
  public static final class Member implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !ClientProperties.isClientMode(context.getEnvironment());
    }
  }

  /** The gateway is enabled, explicitly or by its address or its console. */
  public static final class Gateway implements Condition {
    /** The property that enables it; empty if it is disabled. */
    public static Optional<String> enabledBy(Environment environment) {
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

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      // A client rejects these properties, and may lack the classes that a gateway needs.
      return enabledBy(context.getEnvironment()).isPresent()
          && !ClientProperties.isClientMode(context.getEnvironment());
    }
  }

  /** Spring Boot's rule for health indicators, whose annotation moved between 3.5 and 4. */
  public static final class Health implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return flag(context.getEnvironment(), "management.health.replistore.enabled")
          .or(() -> flag(context.getEnvironment(), "management.health.defaults.enabled"))
          .orElse(true);
    }
  }

  /** The application has granted unrestricted access to the endpoint, rather than by default. */
  public static final class MembershipAccess implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return PropertyReader.text(context.getEnvironment(), "management.endpoint.replistore.access")
          .filter("unrestricted"::equalsIgnoreCase)
          .isPresent();
    }
  }
}
