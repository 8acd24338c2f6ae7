package io.replistore.spring.internal.config;

import io.replistore.spring.internal.config.binding.BoundValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.PropertySource;

/** Finds the stored properties that a binding depends on, without running it. */
final class StoredInputs {
  private final Map<String, Object> stored;
  private final Map<String, ConfigurationPropertyName> storedNames = new HashMap<>();
  private final Iterable<PropertySource<?>> sources;
  private final Iterable<ConfigurationPropertySource> adapted;
  private final List<ConfigurationProperty> withPlaceholders = new ArrayList<>();

  /** For the environment {@code sources}, which include {@code stored}. */
  StoredInputs(Map<String, Object> stored, Iterable<PropertySource<?>> sources) {
    this.stored = stored;
    this.sources = sources;
    this.adapted = ConfigurationPropertySources.from(sources);
    stored.keySet().forEach(name -> storedNames.put(name, relaxed(name)));
    for (ConfigurationPropertySource source : adapted) {
      if (source instanceof IterableConfigurationPropertySource names) {
        names.forEach(name -> addIfPlaceholder(source, name));
      }
    }
  }

  private void addIfPlaceholder(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    try {
      ConfigurationProperty property = source.getConfigurationProperty(name);
      if (property != null && property.getValue() instanceof String text && text.contains("${")) {
        withPlaceholders.add(property);
      }
    } catch (RuntimeException e) {
      // A source may fail for a property that nothing uses, for example if it decrypts values.
    }
  }

  /** Those at or below {@code prefix}, and those that placeholders there refer to, at any depth. */
  Map<String, Object> of(String prefix) {
    ConfigurationPropertyName parent = relaxed(prefix);
    List<ConfigurationPropertyName> referenced = referencedFrom(textsWithPlaceholders(prefix));
    Map<String, Object> inputs = new HashMap<>(stored);
    storedNames.forEach((text, name) -> {
      if (!contains(parent, name) && !referenced.contains(name)) {
        inputs.remove(text);
      }
    });
    return inputs;
  }

  /** Whether a placeholder at or below {@code prefix} has no value, as after a delete. */
  boolean hasUnresolvedPlaceholder(String prefix) {
    try {
      textsWithPlaceholders(prefix).forEach(new BoundValues(sources)::resolveRequired);
      return false;
    } catch (RuntimeException e) {
      return true;
    }
  }

  static Set<String> changedNames(Map<String, Object> before, Map<String, Object> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The stored properties that differ from those of {@code other}, and are not overridden. */
  Set<String> differences(StoredInputs other) {
    Set<String> names = new TreeSet<>(changedNames(stored, other.stored));
    names.removeIf(name -> value(name).equals(other.value(name)));
    return names;
  }

  /** The value from the first source that has one, with unresolved placeholders. */
  Optional<String> value(String name) {
    ConfigurationPropertyName relaxed = relaxed(name);
    try {
      for (ConfigurationPropertySource source : adapted) {
        ConfigurationProperty property = source.getConfigurationProperty(relaxed);
        if (property != null) {
          return Optional.of(property.getValue().toString());
        }
      }
    } catch (RuntimeException e) {
      // Jasypt cannot decrypt the value of another source.
    }
    return Optional.ofNullable(stored.get(name)).map(Object::toString);
  }

  /** Whether a binding sets that property, or replaces the list that contains it. */
  boolean isSet(String name) {
    return value(name).isPresent()
        || value(name.replaceFirst("(\\[\\d+]|\\.\\d+\\b)", "[0]")).isPresent();
  }

  Stream<ConfigurationPropertyName> namesBelow(ConfigurationPropertyName prefix) {
    return StreamSupport.stream(adapted.spliterator(), false)
        .flatMap(source ->
            source instanceof IterableConfigurationPropertySource names
                ? names.stream()
                : Stream.empty())
        .filter(prefix::isAncestorOf);
  }

  List<ConfigurationPropertyName> referencedFrom(List<String> texts) {
    return placeholdersIn(texts).stream().map(StoredInputs::relaxed).toList();
  }

  /** The names that resolving {@code texts} looks up, as they are written. */
  Set<String> placeholdersIn(List<String> texts) {
    BoundValues values = new BoundValues(sources);
    for (String text : texts) {
      try {
        values.resolvePlaceholders(text);
      } catch (RuntimeException e) {
        // The names in a circular reference are recorded, and the binding reports it.
      }
    }
    return values.referencedNames();
  }

  /** The values in the environment that have placeholders. */
  List<String> textsWithPlaceholders() {
    return withPlaceholders.stream().map(one -> one.getValue().toString()).toList();
  }

  List<String> textsWithPlaceholders(String prefix) {
    ConfigurationPropertyName parent = relaxed(prefix);
    // The environment variable MY_SHOP_URL sets my-shop.url, but is listed as my.shop.url.
    ConfigurationPropertyName legacy = relaxed(prefix.replace('-', '.'));
    return withPlaceholders.stream()
        .filter(one -> contains(parent, one.getName()) || contains(legacy, one.getName()))
        .map(one -> one.getValue().toString())
        .toList();
  }

  private static boolean contains(
      ConfigurationPropertyName parent, ConfigurationPropertyName name) {
    return parent.equals(name) || parent.isAncestorOf(name);
  }

  static ConfigurationPropertyName relaxed(String name) {
    return ConfigurationPropertyName.adapt(name, '.');
  }
}
