package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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
  private static final Logger log = LoggerFactory.getLogger(UnknownProperties.class);
  private static final ConfigurationPropertyName ROOT =
      ConfigurationPropertyName.of(PropertyReader.PREFIX);

  /** The largest edit distance at which a property is suggested. */
  private static final int SUGGESTION_DISTANCE = 3;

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
        .anyMatch(
            property -> {
              ConfigurationPropertyName other = ConfigurationPropertyName.of(property);
              return other.equals(name)
                  || (known.get(property) == List.class && isItem(property, other, name));
            });
  }

  private static boolean isItem(
      String property, ConfigurationPropertyName list, ConfigurationPropertyName name) {
    return list.isAncestorOf(name)
        && (PropertyReader.MEMBER_LISTS.contains(property)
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
    String closest =
        known.keySet().stream()
            .min(Comparator.comparingInt(one -> distance(one, spelling)))
            .orElseThrow();
    int distance = distance(closest, spelling);
    Object underlying = source.getUnderlyingSource();
    boolean isVariable = underlying instanceof SystemEnvironmentPropertySource;
    if (isVariable && distance == 0 && set.contains(closest)) {
      return; // REPLISTORE_DATA_DIRECTORY is listed as replistore.data.directory.
    }
    boolean isTypo =
        distance <= 1 && !set.contains(closest) && !value.isBlank() && !Options.isLenient(closest);
    if (isShared(source) && !isTypo) {
      log.warn(
          "ignoring unknown property {} in the environment or system properties{}",
          spelling,
          isOfOtherMode ? "; a client needs replistore.mode=client" : "");
      return;
    }
    String advice = distance <= SUGGESTION_DISTANCE ? "did you mean " + closest + "?" : "remove it";
    // What does not belong here may be a secret.
    boolean isSecret = letters(spelling).matches(".*(password|secret|token|key).*");
    throw new InvalidConfigException(
        spelling,
        isSecret || closest.equals(ClientProperties.PASSWORD)
            ? ClientProperties.HIDDEN
            : ClientProperties.withoutCredentials(value),
        isOfOtherMode
            ? "needs replistore.mode=client; set that, or remove the property"
            : "is not a known property (" + advice + ")");
  }

  static boolean isShared(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() instanceof PropertySource<?> named
        && (named instanceof SystemEnvironmentPropertySource
            || named.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME));
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  /** The Levenshtein distance, ignoring case and separators. */
  private static int distance(String one, String other) {
    String a = letters(one);
    String b = letters(other);
    int[] row = IntStream.rangeClosed(0, b.length()).toArray();
    for (int i = 0; i < a.length(); i++) {
      int[] next = new int[row.length];
      next[0] = i + 1;
      for (int j = 0; j < b.length(); j++) {
        int replaced = row[j] + (a.charAt(i) == b.charAt(j) ? 0 : 1);
        next[j + 1] = Math.min(replaced, Math.min(row[j + 1], next[j]) + 1);
      }
      row = next;
    }
    return row[b.length()];
  }
}
