package io.replistore.spring.internal.config;

import io.replistore.api.internal.MessageText;
import io.replistore.spring.internal.config.binding.StoredProperties;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.PropertySource;

/** Looks up a name in some property sources, by the rules of Spring's binder and placeholders. */
final class SourceLookup {
  /** Stands for a value that exists, but is not shown. */
  static final String HIDDEN = MessageText.MASK;

  private final List<PropertySource<?>> sources;
  private final List<ConfigurationPropertySource> adapted;

  SourceLookup(List<PropertySource<?>> sources) {
    this.sources = sources;
    this.adapted =
        StreamSupport.stream(ConfigurationPropertySources.from(sources).spliterator(), false)
            .toList();
  }

  static SourceLookup of(Map<String, Object> properties) {
    return new SourceLookup(
        List.of(
            new OriginTrackedMapPropertySource(StoredProperties.SOURCE_NAME, properties, true)));
  }

  /** The first value, with unresolved placeholders. */
  Optional<String> find(String name) {
    ConfigurationPropertyName canonical = ConfigurationPropertyName.ofIfValid(name);
    try {
      return (canonical == null
              ? sources.stream().flatMap(one -> Stream.ofNullable(one.getProperty(name)))
              : adapted.stream()
                  .flatMap(one -> Stream.ofNullable(one.getConfigurationProperty(canonical)))
                  .map(ConfigurationProperty::getValue))
          .findFirst()
          .map(Object::toString);
    } catch (RuntimeException e) {
      return Optional.of(HIDDEN); // Jasypt cannot decrypt it.
    }
  }

  /** Whether there is a property at or below {@code name}. */
  boolean hasAny(ConfigurationPropertyName name) {
    return find(name.toString()).isPresent()
        || adapted.stream()
            .anyMatch(one -> one.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
  }
}
