package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.KeyValueStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the last valid configuration in this member's revisions and in the history. */
record LastValid<T>(KeyValueStore kv, Cluster cluster, HistoryKeys keys, ConfigReader<T> reader) {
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
    List<Bytes> kept = new ArrayList<>(List.of(rejected.content().unnamed()));
    history.stream()
        .filter(entry -> keys.valid().all().contains(entry.key()))
        .forEach(entry -> kept.add(entry.value()));
    Optional<ValidContent<T>> recorded =
        hasGap ? searchHistory(history, rejected) : Optional.empty();
    recorded.ifPresent(found::add);
    if (found.isEmpty() || (hasGap && !isLive)) {
      kept.addAll(unprotectedCopies(rejected, recorded.isPresent(), kept));
    }
    kept.stream()
        .flatMap(stored -> KeptVersion.decode(stored).stream())
        .filter(version -> version.revision().isBefore(rejected.revision()))
        .forEach(version -> read(version.content(), version.revision()).ifPresent(found::add));
    return found.stream().max(Comparator.comparing(valid -> valid.version().revision()));
  }

  /**
   * The copies of releases up to 0.5.0, unless a complete history has recorded or {@code kept} a
   * version. Any client can write such a copy, so it is the last resort, and must name the rejected
   * values by their digest.
   */
  private List<Bytes> unprotectedCopies(
      StoredValues rejected, boolean isRecorded, List<Bytes> kept) {
    Bytes digest = KeptVersion.digest(rejected.content());
    Predicate<Bytes> isCurrent = stored -> KeptVersion.standsInFor(stored, digest);
    return (isRecorded || kept.stream().anyMatch(isCurrent)) && doAllMembersRecord()
        ? List.of()
        : readIfPossible(keys.unprotected()).stream()
            .map(KeyValue::value)
            .filter(isCurrent)
            .toList();
  }

  /** 0.4.0 records no history, so only its copy has the versions from the time of a rollback. */
  private boolean doAllMembersRecord() {
    return cluster.rollbackWindow().filter(window -> window.release().equals("0.4.0")).isEmpty();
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
