package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.settings.StoreKind;
import java.util.List;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/** Keeps {@code replistore.mode=memory} in a base file from replacing a deployment's store. */
public final class MemoryMode {
  private static final String MODE = StarterOptions.MODE.property();

  /** Each {@code @SpringBootTest} and slice test has this source. */
  private static final String TEST_SOURCE = "Inlined Test Properties";

  /** The properties that only a member has, or only a client. */
  private static final List<Option<?>> OF_DEPLOYMENTS =
      Options.all()
          .filter(option -> !option.appliesTo(StoreKind.MEMORY))
          .filter(option ->
              option == ConnectionOptions.MEMBER
                  || option.appliesTo(StoreKind.RAFT) != option.appliesTo(StoreKind.CLIENT))
          .toList();

  private MemoryMode() {}

  /**
   * Rejects such a property if it has a higher precedence than the mode. A test may inherit them
   * from the environment or the system properties, which rank above its files.
   */
  public static void requireNotOverridden(Environment environment) {
    PropertyReader reader = new PropertyReader(environment);
    boolean isTest = reader.sources.stream().map(MemoryMode::nameOf).anyMatch(TEST_SOURCE::equals);
    for (ConfigurationPropertySource source : reader.sources) {
      if (source.getConfigurationProperty(ConfigurationPropertyName.of(MODE)) != null) {
        return;
      }
      if (isTest && UnknownProperties.isShared(source)) {
        continue;
      }
      for (Option<?> option : OF_DEPLOYMENTS) {
        if (reader.isSetIn(source, option)) {
          throw overridden(option, source);
        }
      }
    }
  }

  private static InvalidConfigException overridden(
      Option<?> option, ConfigurationPropertySource source) {
    String mode = option.appliesTo(StoreKind.RAFT) ? "raft" : "client";
    return new InvalidConfigException(
        MODE,
        "memory",
        ("would lose all data at exit, although %s is set with a higher precedence, in %s; set"
                + " %s=%s there, or memory if that is intended")
            .formatted(option.property(), nameOf(source), MODE, mode));
  }

  private static String nameOf(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() instanceof PropertySource<?> named
        ? named.getName()
        : source.toString();
  }
}
