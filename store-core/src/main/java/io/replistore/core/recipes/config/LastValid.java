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

/** Finds the last valid configuration in this member's history and among the saved copies. */
record LastValid<T>(KeyValueStore kv, Bytes prefix, ConfigReader<T> reader, Fallbacks fallbacks) {
  /** How many puts to go back at most. */
  private static final int STEPS_MAX = 100;

  /**
   * The configuration to use when the content at {@code rejected} is invalid. It can be newer than
   * that of {@code known}, because a view skips revisions when it is slow or catches up.
   *
   * @param isLive whether {@code known} was current, and not just this member's data at startup
   */
  Optional<ValidContent<T>> before(Revision rejected, ConfigState<T> known, boolean isLive) {
    if (!rejected.isAfter(known.revision()) && known.valid().isPresent()) {
      // A repair has discarded the history of the known state, so that is only the last resort.
      return before(rejected, ConfigState.nothing(), false).or(known::valid);
    }
    List<ValidContent<T>> found = new ArrayList<>();
    boolean hasGap = !searchHistory(rejected, known.revision(), found);
    // A new member starts without data. That is no evidence that the defaults were ever in effect.
    known
        .valid()
        .filter(own -> isLive || !hasGap || !own.content().isEmpty())
        .ifPresent(found::add);
    try {
      for (Fallback copy : fallbacks.read()) {
        if (copy.revision().isBefore(rejected)) {
          read(copy.content(), copy.revision()).ifPresent(found::add);
        }
      }
    } catch (StoreException e) {
      // The store has stopped; the view ends, and reports why.
    }
    return found.stream().max(Comparator.comparing(valid -> valid.version().revision()));
  }

  /**
   * Steps back from put to put, and adds the first valid content to {@code found}. Empty content
   * ends the search: every prefix was once empty, so that would always yield the defaults.
   *
   * @return false if the search ended early, at the last compaction or the step limit
   */
  private boolean searchHistory(Revision from, Revision floor, List<ValidContent<T>> found) {
    Revision at = from;
    try {
      // Two reads per put: at it, for values that were deleted later, and before it.
      for (int step = 0; step <= 2 * STEPS_MAX; step++) {
        List<KeyValue> entries = entriesAt(at);
        ConfigContent content = ConfigContent.of(prefix, entries);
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
    return kv.range(KeyRange.prefix(prefix), o -> o.serializable().atRevision(revision))
        .keyValues();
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
