package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.HistoryHead;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.KeptVersion;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.config.stored.UnprotectedCopies;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the last valid configuration in this member's revisions and in the history. */
record LastValid<T>(KeyValueStore kv, HistoryKeys keys, ConfigReader<T> reader) {
  /** How many puts to go back at most. */
  private static final int STEPS_MAX = 100;

  /**
   * @param isComplete false if the search ended early, at the last compaction or the step limit
   */
  private record Search<T>(Optional<ValidContent<T>> found, boolean isComplete) {}

  /**
   * The configuration to use when {@code rejected} is invalid. It can be newer than that of {@code
   * known}, because a view skips revisions when it is slow or catches up.
   *
   * @param isLive whether {@code known} was current, and not just this member's data at startup
   */
  Optional<ValidContent<T>> before(StoredValues rejected, ConfigState<T> known, boolean isLive) {
    if (!rejected.revision().isAfter(known.revision()) && known.valid().isPresent()) {
      // A repair has discarded the history of the known state, so that is only the last resort.
      return before(rejected, ConfigState.nothing(), false).or(known::valid);
    }
    Search<T> revisions = inRevisions(rejected.revision(), known.revision());
    boolean hasGap = !revisions.isComplete();
    // A new member starts without data. That is no evidence that the defaults were ever in effect.
    Optional<ValidContent<T>> own =
        known.valid().filter(valid -> isLive || !hasGap || !valid.content().isEmpty());
    List<KeyValue> history = readIfPossible(keys.all());
    Optional<ValidContent<T>> recorded = hasGap ? inHistory(history, rejected) : Optional.empty();
    List<KeyValue> kept = keptCopies(history, rejected);

    List<ValidContent<T>> found =
        Stream.of(revisions.found(), own, recorded).flatMap(Optional::stream).toList();
    List<KeyValue> unprotected =
        found.isEmpty() || (hasGap && !isLive)
            ? unprotectedCopies(rejected, history, recorded, kept)
            : List.of();
    return Stream.of(found.stream(), decode(kept, rejected), decode(unprotected, rejected))
        .flatMap(candidates -> candidates)
        .max(Comparator.comparing(valid -> valid.version().revision()));
  }

  /** What {@link ValidVersions} has kept, in the configuration's own key or in the history. */
  private List<KeyValue> keptCopies(List<KeyValue> history, StoredValues rejected) {
    return Stream.concat(
            Stream.ofNullable(rejected.entries().get(keys.prefix())),
            history.stream().filter(entry -> keys.valid().all().contains(entry.key())))
        .toList();
  }

  /** Such a copy must name the rejected values by their digest, which takes access to them. */
  private List<KeyValue> unprotectedCopies(
      StoredValues rejected,
      List<KeyValue> history,
      Optional<ValidContent<T>> recorded,
      List<KeyValue> kept) {
    Bytes digest = KeptVersion.digest(rejected.content());
    Predicate<KeyValue> isCurrent = stored -> KeptVersion.standsInFor(stored.value(), digest);
    Stream<Revision> knownToHistory =
        Stream.concat(
            recorded.stream().map(valid -> valid.version().revision()),
            kept.stream().filter(isCurrent).map(KeyValue::modRevision));
    UnprotectedCopies copies = keys.unprotected();
    return copies.areTrusted(rejected, history)
            && copies.mayBeNewer(rejected, history, knownToHistory)
        ? readIfPossible(copies.all()).stream().filter(isCurrent).toList()
        : List.of();
  }

  private Stream<ValidContent<T>> decode(List<KeyValue> copies, StoredValues rejected) {
    return copies.stream()
        .flatMap(stored -> KeptVersion.decode(stored.value()).stream())
        .filter(version -> version.revision().isBefore(rejected.revision()))
        .flatMap(version -> read(version.content(), version.revision()).stream());
  }

  private List<KeyValue> readIfPossible(KeyRange range) {
    try {
      return kv.range(range, o -> o.serializable()).keyValues();
    } catch (StoreException e) {
      return List.of(); // The role lacks these keys, or the store has stopped and ends the view.
    }
  }

  /** The newest valid version that was recorded since the configuration was last empty. */
  private Optional<ValidContent<T>> inHistory(List<KeyValue> stored, StoredValues rejected) {
    if (keys.headIn(stored)
        .flatMap(HistoryHead::decode)
        .filter(head ->
            head.seenAt().isBefore(rejected.revision()) || head.endsWith(rejected.content()))
        .isEmpty()) {
      return Optional.empty(); // There is no history, or the view is about to see later values.
    }
    try {
      ConfigContent content = rejected.content();
      for (ConfigHistory.Step step : ConfigHistory.of(kv, keys, stored, rejected).steps()) {
        if (content.isEmpty()) {
          break;
        }
        Optional<ValidContent<T>> valid =
            step.revision().isBefore(rejected.revision())
                ? read(content, step.revision())
                : Optional.empty();
        if (valid.isPresent()) {
          return valid;
        }
        content = step.diff().undo(content);
      }
    } catch (StoreException e) {
      // The store has stopped; the view ends, and reports why.
    }
    return Optional.empty();
  }

  /**
   * Steps back from put to put, until the content is valid. Empty content ends the search: every
   * prefix was once empty, so that would always yield the defaults.
   */
  private Search<T> inRevisions(Revision from, Revision floor) {
    Revision at = from;
    try {
      // Two reads per put: at it, for values that were deleted later, and before it.
      for (int step = 0; step <= 2 * STEPS_MAX; step++) {
        List<KeyValue> entries = entriesAt(at);
        ConfigContent content = ConfigContent.of(keys.prefix(), entries);
        if (content.isEmpty()) {
          return new Search<>(Optional.empty(), true);
        }
        Optional<ValidContent<T>> valid = step == 0 ? Optional.empty() : read(content, at);
        Revision put = newestPut(entries);
        at = put.isBefore(at) ? put : Revision.of(put.value() - 1);
        if (valid.isPresent() || !at.isAfter(floor)) {
          return new Search<>(valid, true);
        }
      }
    } catch (StoreException e) {
      // The earlier revisions are compacted.
    }
    return new Search<>(Optional.empty(), false);
  }

  private List<KeyValue> entriesAt(Revision revision) {
    return kv.range(keys.values(), o -> o.serializable().atRevision(revision)).keyValues();
  }

  private static Revision newestPut(List<KeyValue> entries) {
    return entries.stream().map(KeyValue::modRevision).max(Comparator.naturalOrder()).orElseThrow();
  }

  private Optional<ValidContent<T>> read(ConfigContent content, Revision revision) {
    try {
      TrackedValues values = new TrackedValues(content);
      ConfigVersion<T> version = new ConfigVersion<>(ConfigContent.read(values, reader), revision);
      return Optional.of(new ValidContent<>(version, content, values.finished()));
    } catch (RuntimeException e) {
      return Optional.empty(); // Older invalid content need not be reported.
    }
  }
}
