package io.replistore.spring.internal.config;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * A property source without properties, which reports the lookups that pass it. It is enumerable,
 * because Spring Boot binds differently if a source may hide properties.
 */
final class LookupProbe extends EnumerablePropertySource<Consumer<String>> {
  LookupProbe(String name, Consumer<String> onLookup) {
    super(name, onLookup);
  }

  @Override
  public String[] getPropertyNames() {
    return new String[0];
  }

  @Override
  public boolean containsProperty(String property) {
    return getProperty(property) != null;
  }

  @Override
  public @Nullable Object getProperty(String property) {
    source.accept(property);
    return null;
  }
}
