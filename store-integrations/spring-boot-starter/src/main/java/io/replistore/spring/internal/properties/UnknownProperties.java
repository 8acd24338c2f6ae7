package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Names;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Option.Trait;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.common.settings.Typos;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Rejects {@code replistore.*} properties that do not exist. Environment variables and system
 * properties are shared with other tools: Kubernetes defines {@code REPLISTORE_PORT} for a service
 * of that name. They are only rejected if they look like a typo, and otherwise logged.
 *
 * @param known the options that the starter reads in this mode
 */
record UnknownProperties(List<Option<?>> known, Settings settings) {
  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("replistore");
  private static final String CLIENT = "replistore.client.";

  /** The properties of a member that have a counterpart in {@link #CLIENT}. */
  private static final Pattern CONNECTION =
      Pattern.compile("replistore\\.(plaintext-allowed|tls\\..+)");

  void check(Iterable<ConfigurationPropertySource> sources) {
    for (ConfigurationPropertySource source : sources) {
      if (source instanceof IterableConfigurationPropertySource iterable) {
        iterable.stream()
            .filter(name -> ROOT.isAncestorOf(name) && !isKnown(name))
            .forEach(name -> onUnknown(source, name));
      }
    }
    if (settings.mode() == StoreKind.CLIENT) {
      known.stream()
          .filter(option -> !option.appliesTo(StoreKind.CLIENT))
          .forEach(option -> rejectOnAClient(option.property()));
    }
  }

  private boolean isKnown(ConfigurationPropertyName name) {
    return known.stream()
        .anyMatch(option -> {
          ConfigurationPropertyName own = ConfigurationPropertyName.of(option.property());
          return own.equals(name)
              || (option.format() == Format.LIST
                  && own.isAncestorOf(name)
                  && (option.has(Trait.MAP) || name.isNumericIndex(own.getNumberOfElements())));
        });
  }

  private void onUnknown(ConfigurationPropertySource source, ConfigurationPropertyName name) {
    ConfigurationProperty property = source.getConfigurationProperty(name);
    String value = property == null ? "" : property.getValue().toString();
    String spelling = PropertyReader.spelling(name, 0);
    boolean isOfOtherMode = (name + ".").startsWith(CLIENT) && settings.mode() != StoreKind.CLIENT;
    if (value.isBlank()
        && (isOfOtherMode
            || known.stream().anyMatch(one -> one.property().startsWith(name + ".")))) {
      return; // Unset, or a YAML section whose entries are commented out.
    }
    Set<String> set = settings.texts().keySet();
    if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource
        && set.stream().anyMatch(one -> Names.distance(one, spelling) == 0)) {
      return; // REPLISTORE_DATA_DIRECTORY is listed as replistore.data.directory.
    }
    Optional<String> whyUnread =
        isOfOtherMode
            ? Optional.of("needs replistore.mode=client; set that, or remove the property")
            : Optional.empty();
    Typos.judge(spelling, value, isShared(source), known, set, whyUnread);
  }

  private void rejectOnAClient(String property) {
    String text = settings.texts().getOrDefault(property, "");
    if (!text.isEmpty()) {
      Matcher connection = CONNECTION.matcher(property);
      throw new InvalidConfigException(
          property,
          text,
          "is a property of a member, but replistore.mode is \"client\"; "
              + (connection.matches()
                  ? "use " + CLIENT + connection.group(1)
                  : "remove it, or set it to an empty value"));
    }
  }

  static boolean isShared(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() instanceof PropertySource<?> named
        && (named instanceof SystemEnvironmentPropertySource
            || named.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME));
  }
}
