package io.replistore.spring.internal.properties;

import io.replistore.api.internal.Names;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Typos;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
 * @param known the type of each property
 * @param set the properties that are set
 */
record UnknownProperties(Map<String, Class<?>> known, Set<String> set) {
  private static final ConfigurationPropertyName ROOT =
      ConfigurationPropertyName.of(PropertyReader.PREFIX);

  void check(Iterable<ConfigurationPropertySource> sources) {
    for (ConfigurationPropertySource source : sources) {
      if (source instanceof IterableConfigurationPropertySource iterable) {
        iterable.stream()
            .filter(name -> ROOT.isAncestorOf(name) && !isKnown(name))
            .forEach(name -> onUnknown(source, name));
      }
    }
  }

  private boolean isKnown(ConfigurationPropertyName name) {
    return known.keySet().stream()
        .anyMatch(property -> {
          ConfigurationPropertyName other = ConfigurationPropertyName.of(property);
          return other.equals(name)
              || (known.get(property) == List.class && isItem(property, other, name));
        });
  }

  private static boolean isItem(
      String property, ConfigurationPropertyName list, ConfigurationPropertyName name) {
    return list.isAncestorOf(name)
        && (Options.MEMBER_LISTS.contains(property)
            || name.isNumericIndex(list.getNumberOfElements()));
  }

  private void onUnknown(ConfigurationPropertySource source, ConfigurationPropertyName name) {
    ConfigurationProperty property = source.getConfigurationProperty(name);
    String value = property == null ? "" : property.getValue().toString();
    String spelling = PropertyReader.spelling(name, 0);
    if (value.isBlank() && known.keySet().stream().anyMatch(one -> one.startsWith(name + "."))) {
      return; // A YAML section whose entries are commented out.
    }
    boolean isOfOtherMode =
        (name + ".").startsWith(ClientProperties.SECTION)
            && !known.containsKey(ClientProperties.PASSWORD);
    if (isOfOtherMode && value.isBlank()) {
      return;
    }
    String closest = Typos.closest(spelling, known.keySet());
    Object underlying = source.getUnderlyingSource();
    boolean isVariable = underlying instanceof SystemEnvironmentPropertySource;
    if (isVariable && Names.distance(closest, spelling) == 0 && set.contains(closest)) {
      return; // REPLISTORE_DATA_DIRECTORY is listed as replistore.data.directory.
    }
    boolean isOfTls =
        !isOfOtherMode
            && !value.isBlank()
            && Names.distance(closest, spelling) > 0
            && Typos.isOfTls(spelling);
    Typos.judge(
        spelling,
        closest,
        isOfOtherMode
            ? "needs replistore.mode=client; set that, or remove the property"
            : Typos.reason(spelling, closest),
        isShared(source) && !isOfTls,
        !value.isBlank() && !set.contains(closest));
  }

  static boolean isShared(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() instanceof PropertySource<?> named
        && (named instanceof SystemEnvironmentPropertySource
            || named.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME));
  }
}
