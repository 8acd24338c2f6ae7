package io.replistore.spring.internal.config;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Rejects a stored list with a missing index. Spring Boot does so only for indexes in brackets, and
 * otherwise drops the rest of the list.
 */
final class ListGaps extends AbstractBindHandler {
  ListGaps(BindHandler parent) {
    super(parent);
  }

  @Override
  public <T> Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    check(name, target.getType().toClass(), context.getSources());
    return super.onStart(name, target, context);
  }

  static void check(
      ConfigurationPropertyName name,
      Class<?> type,
      Iterable<ConfigurationPropertySource> sources) {
    if (!type.isArray() && !Collection.class.isAssignableFrom(type)) {
      return;
    }
    // The first source that has the list provides all of it.
    for (ConfigurationPropertySource source : sources) {
      if (source.getConfigurationProperty(name) != null) {
        return;
      }
      if (source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
        if (source instanceof IterableConfigurationPropertySource names
            && source.getUnderlyingSource() instanceof PropertySource<?> origin
            && origin.getName().equals(StorePropertySource.NAME)) {
          checkIndexes(name, names);
        }
        return;
      }
    }
  }

  private static void checkIndexes(
      ConfigurationPropertyName list, IterableConfigurationPropertySource names) {
    Set<String> indexes =
        names.stream()
            .filter(list::isAncestorOf)
            .map(
                name ->
                    name.getElement(
                        list.getNumberOfElements(), ConfigurationPropertyName.Form.UNIFORM))
            .filter(element -> element.matches("\\d+"))
            .collect(Collectors.toSet());
    for (int i = 0; i < indexes.size(); i++) {
      if (!indexes.contains(Integer.toString(i))) {
        throw new IllegalArgumentException(
            "the list \"%s\" has no index %d; number its keys from 0 without gaps"
                .formatted(list.getLastElement(ConfigurationPropertyName.Form.DASHED), i));
      }
    }
  }
}
