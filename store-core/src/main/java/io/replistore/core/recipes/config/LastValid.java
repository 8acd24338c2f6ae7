package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.KeyValueStore;
import java.util.ArrayList;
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
    List<ValidContent<T>> found = new ArrayList<>();
    boolean hasGap = !searchRevisions(rejected.revision(), known.revision(), found);
    // A new member starts without data. That is no evidence that the defaults were ever in effect.
    known
        .valid()
        .filter(own -> isLive || !hasGap || !own.content().isEmpty())
        .ifPresent(found::add);
    List<KeyValue> history = readIfPossible(keys.all());
    List<KeyValue> kept = new ArrayList<>();
    Optional.ofNullable(rejected.entries().get(keys.prefix())).ifPresent(kept::add);
    history.stream().filter(entry -> keys.valid().all().contains(entry.key())).forEach(kept::add);
    Optional<ValidContent<T>> recorded =
        hasGap ? searchHistory(history, rejected) : Optional.empty();
    recorded.ifPresent(found::add);
    if (found.isEmpty() || (hasGap && !isLive)) {
      kept.addAll(unprotectedCopies(rejected, history, recorded, kept));
    }
    kept.stream()
        .flatMap(stored -> KeptVersion.decode(stored.value()).stream())
        .filter(version -> version.revision().isBefore(rejected.revision()))
        .forEach(version -> read(version.content(), version.revision()).ifPresent(found::add));
    return found.stream().max(Comparator.comparing(valid -> valid.version().revision()));
  }

  /**
   * The copies of releases up to 0.5.0. Any client can write such a copy, so it must name the
   * rejected values by their digest, and counts only if the history has no valid version or lacks a
   * later put. That happens while no view is open, and during a rollback to 0.4.0, which records
   * none.
   */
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
    List<Revision> listed =
        keys.headIn(history).flatMap(HistoryHead::decode).stream()
            .flatMap(head -> head.versions().stream())
            .map(HistoryHead.Version::revision)
            .toList();
    return knownToHistory.map(rejected::intermediatePuts).noneMatch(listed::containsAll)
        ? readIfPossible(keys.unprotected()).stream().filter(isCurrent).toList()
        : List.of();
  }

  private List<KeyValue> readIfPossible(KeyRange range) {
    try {
      return kv.range(range, o -> o.serializable()).keyValues();
    } catch (StoreException e) {
      return List.of(); // The role lacks these keys, or the store has stopped and ends the view.
    }
  }

  /** The newest valid version that was recorded since the configuration was last empty. */
  private Optional<ValidContent<T>> searchHistory(List<KeyValue> stored, StoredValues rejected) {
    if (keys.headIn(stored)
        .flatMap(HistoryHead::decode)
        .filter(
            head ->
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
   * Steps back from put to put, and adds the first valid content to {@code found}. Empty content
   * ends the search: every prefix was once empty, so that would always yield the defaults.
   *
   * @return false if the search ended early, at the last compaction or the step limit
   */
  private boolean searchRevisions(Revision from, Revision floor, List<ValidContent<T>> found) {
    Revision at = from;
    try {
      // Two reads per put: at it, for values that were deleted later, and before it.
      for (int step = 0; step <= 2 * STEPS_MAX; step++) {
        List<KeyValue> entries = entriesAt(at);
        ConfigContent content = ConfigContent.of(keys.prefix(), entries);
        if (content.isEmpty()) {
          return true;
        }
        Optional<ValidContent<T>> valid = step == 0 ? Optional.empty() : read(content, at);
        if (valid.isPresent()) {
          return found.add(valid.get());
        }
        Revision put = newestPut(entries);
        at = put.isBefore(at) ? put : Revision.of(put.value() - 1);
        if (!at.isAfter(floor)) {
          return true;
        }
      }
      return false;
    } catch (StoreException e) {
      return false;
    }
  }

  private List<KeyValue> entriesAt(Revision revision) {
    return kv.range(keys.values(), o -> o.serializable().atRevision(revision)).keyValues();
  }

  private static Revision newestPut(List<KeyValue> entries) {
    return entries.stream().map(KeyValue::modRevision).max(Comparator.naturalOrder()).orElseThrow();
  }

  private Optional<ValidContent<T>> read(ConfigContent content, Revision revision) {
    try {
      return Optional.of(
          new ValidContent<>(new ConfigVersion<>(content.readBy(reader), revision), content));
    } catch (RuntimeException e) {
      return Optional.empty(); // Older invalid content need not be reported.
    }
  }
}
