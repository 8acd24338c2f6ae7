package io.replistore.spring.internal.config.binding;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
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
public final class ListGaps extends AbstractBindHandler {
  private static final Pattern ELEMENT = Pattern.compile("(?<=\\[)[^]]+|[^.\\[\\]]+");

  private static final Pattern INDEX = Pattern.compile("0|[1-9]\\d{0,17}");

  /** The indexes below each name; null until a list is stored. A handler serves one binding. */
  private @Nullable Map<ConfigurationPropertyName, Map<String, MatchResult>> lists;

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
  public static <T> T closing(StoredProperties stored, Function<StoredProperties, T> bind) {
    while (true) {
      try {
        return bind.apply(stored);
      } catch (GapException gap) {
        stored = stored.renamed(gap.newNames);
      }
    }
  }

  public static void rethrowGap(Throwable failure) {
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

  public void check(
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
            && origin.getName().equals(StoredProperties.SOURCE_NAME)) {
          lists = lists == null ? findIndexes(origin) : lists;
          checkIndexes(lists.getOrDefault(name, Map.of()));
        }
        return;
      }
    }
  }

  /** Parses each name once for all lists, because a map may have a list in each entry. */
  private static Map<ConfigurationPropertyName, Map<String, MatchResult>> findIndexes(
      EnumerablePropertySource<?> stored) {
    Map<ConfigurationPropertyName, Map<String, MatchResult>> lists = new HashMap<>();
    for (String property : stored.getPropertyNames()) {
      ConfigurationPropertyName name = ConfigurationPropertyName.adapt(property, '.');
      List<MatchResult> elements = ELEMENT.matcher(property).results().toList();
      for (int i = 0; i < Math.min(elements.size(), name.getNumberOfElements()); i++) {
        if (INDEX.matcher(elements.get(i).group()).matches()) {
          lists.computeIfAbsent(name.chop(i), _ -> new HashMap<>()).put(property, elements.get(i));
        }
      }
    }
    return lists;
  }

  /** {@code indexes} has the index of each property in one list. */
  private static void checkIndexes(Map<String, MatchResult> indexes) {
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
