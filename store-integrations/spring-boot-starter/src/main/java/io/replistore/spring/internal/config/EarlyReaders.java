package io.replistore.spring.internal.config;

import io.replistore.spring.internal.config.KeyMatches.Match;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.PropertySource;
import org.springframework.util.function.SingletonSupplier;

/**
 * What the code that ran before the store opened has read, and which values it got. Thread-safe.
 */
final class EarlyReaders {
  /** Read before the recording starts. */
  private static final List<ConfigurationPropertyName> OF_FILES =
      Stream.of("spring.config", "spring.profiles").map(ConfigurationPropertyName::of).toList();

  /** The starter applies these itself. */
  private static final ConfigurationPropertyName LOG_LEVELS =
      ConfigurationPropertyName.of("logging.level");

  private record Lookup(String name, List<PropertySource<?>> sources) {
    Optional<String> value() {
      return new SourceLookup(sources).find(name);
    }
  }

  private final Map<ConfigurationPropertyName, List<Lookup>> lookups = new HashMap<>();
  private final List<PropertySource<?>> sources;

  /** Null until the store has opened. */
  private volatile @Nullable Beans beans;

  private record Beans(List<ConfiguredBean> early, List<ConfiguredBean> later) {}

  /**
   * @param sourcesByName the names that were looked up, with the sources at that time
   * @param sources those at the end of the recording
   */
  EarlyReaders(
      Map<String, List<PropertySource<?>>> sourcesByName, List<PropertySource<?>> sources) {
    this.sources = sources;
    sourcesByName.forEach((name, then) ->
        lookups
            .computeIfAbsent(StoredInputs.relaxed(name), _ -> new ArrayList<>())
            .add(new Lookup(name, then)));
  }

  /** Call just before the environment gets the stored values. */
  void onOpened(List<ConfiguredBean> all, Predicate<ConfiguredBean> exists) {
    beans =
        new Beans(
            all.stream().filter(exists).toList(), all.stream().filter(exists.negate()).toList());
  }

  /** Whether it is known which beans exist too early. */
  boolean isComplete() {
    return beans != null;
  }

  private Beans beans() {
    Beans known = beans;
    return known == null ? new Beans(List.of(), List.of()) : known;
  }

  /** A cheap test that precedes {@link #haveRead}. */
  boolean mayHaveRead(String property) {
    return !lookups(property, true).isEmpty();
  }

  boolean haveRead(Match match) {
    return !lookups(match).isEmpty();
  }

  /** Whether a value is stored, and one of them has got another. */
  boolean miss(Match match) {
    return match.entry() != null
        && lookups(match).stream().anyMatch(one -> !one.value().equals(match.stored()));
  }

  /** Tests whether they have read a property that no later bean receives. */
  Predicate<Match> areOnlyReaders(StoredInputs inputs) {
    Supplier<List<Predicate<String>>> later =
        SingletonSupplier.of(
            () -> beans().later().stream().map(one -> one.usesOnceCreated(inputs)).toList());
    return match ->
        haveRead(match)
            && ((match.entry() != null && match.declaration() == null)
                || later.get().stream().noneMatch(uses -> uses.test(match.property())));
  }

  private List<Lookup> lookups(Match match) {
    return lookups(match.property(), match.declaration() != null);
  }

  private List<Lookup> lookups(String property, boolean isDeclared) {
    ConfigurationPropertyName name = StoredInputs.relaxed(property);
    if (LOG_LEVELS.isAncestorOf(name)) {
      return List.of();
    }
    // A binder does not look up nested properties that no source has.
    boolean isImplied =
        OF_FILES.stream().anyMatch(one -> one.isAncestorOf(name))
            || (isDeclared && beans().early().stream().anyMatch(bean -> bean.isBoundTo(name)));
    return lookups.getOrDefault(
        name, isImplied ? List.of(new Lookup(name.toString(), sources)) : List.of());
  }
}
