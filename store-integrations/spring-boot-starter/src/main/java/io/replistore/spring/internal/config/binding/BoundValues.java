package io.replistore.spring.internal.config.binding;

import io.replistore.api.internal.MessageText;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.core.env.PropertySource;
import org.springframework.util.PropertyPlaceholderHelper;

/**
 * Resolves the placeholders of one binding, and records every value so that it can be masked in the
 * messages of the application's converters, constructors and validators. Like {@code
 * /actuator/env}, this treats all values as secret: names do not reliably identify those that are.
 */
public final class BoundValues implements PlaceholdersResolver {
  /** Shorter values would match the limits and words that a message consists of. */
  private static final int MASKED_LENGTH_MIN = 4;

  private static final PropertyPlaceholderHelper STRICT =
      new PropertyPlaceholderHelper("${", "}", ":", '\\', false);

  private final Iterable<PropertySource<?>> sources;
  private final PlaceholdersResolver lenient;
  private final Set<String> values = new HashSet<>();
  private final Set<String> names = new HashSet<>();

  /** Looks up placeholders in {@code sources}. */
  public BoundValues(Iterable<PropertySource<?>> sources) {
    this.sources = sources;
    this.lenient =
        new PropertySourcesPlaceholdersResolver(
            List.of(
                new PropertySource<Object>("recorded") {
                  @Override
                  public @Nullable Object getProperty(String name) {
                    return find(name);
                  }
                }));
  }

  @Override
  public @Nullable Object resolvePlaceholders(@Nullable Object value) {
    return value instanceof String text
        ? remember(String.valueOf(lenient.resolvePlaceholders(remember(text))))
        : value;
  }

  /** Resolves as for {@code Value}, where a placeholder without a value is an error. */
  public String resolveRequired(String text) {
    return remember(STRICT.replacePlaceholders(text, this::find));
  }

  /** The names that placeholders have referred to so far, with or without a value. */
  public Set<String> referencedNames() {
    return Set.copyOf(names);
  }

  private @Nullable String find(String name) {
    names.add(name);
    for (PropertySource<?> source : sources) {
      Object value = source.getProperty(name);
      if (value != null) {
        return remember(value.toString());
      }
    }
    return null;
  }

  private String remember(String value) {
    values.add(value);
    for (String element : value.split(",", 100)) {
      values.add(element.strip());
    }
    return value;
  }

  /** {@code message} without the recorded values. */
  public String mask(String message) {
    return values.stream()
        .filter(value -> value.length() >= MASKED_LENGTH_MIN)
        .sorted(Comparator.comparingInt(String::length).reversed())
        .reduce(message, (text, value) -> text.replace(value, MessageText.MASK));
  }
}
