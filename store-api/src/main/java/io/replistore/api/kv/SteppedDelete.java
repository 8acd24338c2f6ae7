package io.replistore.api.kv;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One call of {@link KeyValueStore#deleteInSteps}. A single stream of keys divides the range into
 * parts, because a read per step would count all remaining keys. Each part is read again just
 * before it is deleted, because it may have grown since.
 */
final class SteppedDelete {
  private static final int STEP_KEYS_MAX = 1_000;

  private final KeyValueStore kv;
  private DeleteResult total;

  /** What no step has covered yet. */
  private KeyRange rest;

  private SteppedDelete(KeyValueStore kv, KeyRange range, DeleteResult first) {
    this.kv = kv;
    this.rest = range;
    this.total = first;
  }

  static DeleteResult run(KeyValueStore kv, KeyRange range) {
    checkInterrupt();
    if (range.isEmpty() || range.isSingle()) {
      return kv.delete(range);
    }
    // Rejects an invalid or forbidden range before anything is deleted.
    kv.stream(range, o -> o.keysOnly().limit(1)).close();
    // The smallest step yields the current revision, and a result even if there are no keys.
    return new SteppedDelete(kv, range, kv.delete(range.start())).deleteRest();
  }

  private DeleteResult deleteRest() {
    Revision begin = total.revision();
    while (true) {
      try {
        // Without the filter, each repetition could find more keys than the last one deleted.
        split(
            rest,
            kv.stream(rest, RangeOptions::keysOnly)
                .filter(entry -> !entry.createRevision().isAfter(begin)),
            part -> split(part, kv.stream(part, RangeOptions::keysOnly), this::delete));
        return total;
      } catch (CompactedException e) {
        // Likely on a full store. Continue at the current revision.
      } catch (StoreException e) {
        throw total.deleted() == 0 ? e : incomplete(e);
      }
    }
  }

  /** Passes on adjacent parts of {@code range}, each with one step's worth of {@code entries}. */
  private static void split(KeyRange range, Stream<KeyValue> entries, Consumer<KeyRange> action) {
    Bytes start = range.start();
    Bytes last = start;
    int keys = 0;

    for (Iterator<KeyValue> all = entries.iterator(); all.hasNext(); ) {
      checkInterrupt();
      KeyValue entry = all.next();
      if (keys == STEP_KEYS_MAX) {
        action.accept(KeyRange.closedOpen(start, entry.key()));
        start = entry.key();
        keys = 0;
      }
      last = entry.key();
      keys++;
    }
    if (keys > 0) {
      // Excludes what is appended meanwhile. The direct successor could be too long for a key.
      Bytes end = KeyRange.prefix(last).endExclusive();
      action.accept(
          end != null && range.contains(end)
              ? KeyRange.closedOpen(start, end)
              : tail(range, start));
    }
  }

  private void delete(KeyRange step) {
    checkInterrupt();
    DeleteResult result = kv.delete(step);
    total = new DeleteResult(result.header(), total.deleted() + result.deleted(), List.of());
    Bytes end = step.endExclusive();
    rest = end != null && rest.contains(end) ? tail(rest, end) : KeyRange.none();
  }

  private static KeyRange tail(KeyRange range, Bytes start) {
    Bytes end = range.endExclusive();
    return end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end);
  }

  private static void checkInterrupt() {
    if (Thread.currentThread().isInterrupted()) {
      throw new UnavailableException("the thread was interrupted");
    }
  }

  /** Every other kind of exception would claim that nothing was applied. */
  private IndeterminateException incomplete(StoreException cause) {
    return new IndeterminateException(
        "deleteInSteps stopped after deleting "
            + total.deleted()
            + " keys; repeat it to delete those in "
            + rest
            + ": "
            + cause.getMessage(),
        cause);
  }
}
