package io.replistore.spring.internal.config;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Renumbers stored lists with a missing index, because Spring Boot drops the entries after it. Only
 * a binding can tell a list from a map with numeric keys, so it is aborted at a gap and repeated.
 */
final class ListGaps extends AbstractBindHandler {
  private static final Pattern ELEMENT = Pattern.compile("(?<=\\[)[^]]+|[^.\\[\\]]+");

  private static final class GapException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient Map<String, String> newNames;

    GapException(Map<String, String> newNames) {
      this.newNames = newNames;
    }
  }

  ListGaps(BindHandler parent) {
    super(parent);
  }

  /**
   * Calls {@code bind}, which must pass its failures to {@link #rethrowGap}, until it finds no gap.
   */
  static <T> T closing(StoredProperties stored, Function<StoredProperties, T> bind) {
    while (true) {
      try {
        return bind.apply(stored);
      } catch (GapException gap) {
        stored = stored.renamed(gap.newNames);
      }
    }
  }

  static void rethrowGap(Throwable failure) {
    if (NestedExceptionUtils.getMostSpecificCause(failure) instanceof GapException gap) {
      throw gap;
    }
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    rethrowGap(error); // also with ignoreInvalidFields
    return super.onFailure(name, target, context, error);
  }

  @Override
  public <T> @Nullable Bindable<T> onStart(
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
        if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> origin
            && origin.getName().equals(StorePropertySource.NAME)) {
          checkIndexes(name, origin.getPropertyNames());
        }
        return;
      }
    }
  }

  private static void checkIndexes(ConfigurationPropertyName list, String[] properties) {
    Map<String, MatchResult> indexes = new HashMap<>();
    for (String property : properties) {
      if (list.isAncestorOf(StoredInputs.relaxed(property))) {
        ELEMENT
            .matcher(property)
            .results()
            .skip(list.getNumberOfElements())
            .findFirst()
            .filter(element -> element.group().matches("0|[1-9]\\d{0,17}"))
            .ifPresent(index -> indexes.put(property, index));
      }
    }
    long[] used =
        indexes.values().stream()
            .mapToLong(index -> Long.parseLong(index.group()))
            .distinct()
            .sorted()
            .toArray();
    if (used.length > 0 && used[used.length - 1] >= used.length) {
      Map<String, String> newNames = new HashMap<>();
      indexes.forEach((property, index) -> {
        int position = Arrays.binarySearch(used, Long.parseLong(index.group()));
        newNames.put(
            property,
            property.substring(0, index.start()) + position + property.substring(index.end()));
      });
      throw new GapException(newNames);
    }
  }
}
