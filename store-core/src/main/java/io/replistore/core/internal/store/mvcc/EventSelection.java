package io.replistore.core.internal.store.mvcc;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.codec.RecordCodec;
import org.jspecify.annotations.Nullable;

/**
 * Selects the past changes to read.
 *
 * @param range the keys
 * @param puts whether to include puts
 * @param deletes whether to include deletes
 * @param previous whether events carry the previous entry, or the reason why that entry is missing
 */
public record EventSelection(KeyRange range, boolean puts, boolean deletes, boolean previous) {
  boolean includes(byte[] record) {
    return (RecordCodec.isTombstone(record) ? deletes : puts)
        && range.contains(RecordCodec.key(record));
  }

  /** The event of {@code record}, which is of revision {@code main}. */
  Event event(ReadView view, byte[] record, long main) {
    RecordCodec.Entry entry = RecordCodec.decode(record);
    KeyValue after =
        new KeyValue(
            entry.key(),
            entry.value(),
            Revision.of(entry.create()),
            Revision.of(main),
            entry.version(),
            LeaseId.of(entry.lease()));
    Event.Type type = entry.tombstone() ? Event.Type.DELETE : Event.Type.PUT;
    if (!previous) {
      return new Event(type, after, Event.Previous.NOT_REQUESTED, null);
    }
    return withPrevious(view, type, after, entry.create() == main);
  }

  private static Event withPrevious(
      ReadView view, Event.Type type, KeyValue after, boolean created) {
    if (created) {
      return new Event(type, after, Event.Previous.ABSENT, null);
    }
    long before = after.modRevision().value() - 1;
    // Versions below the compact revision may still exist, but can be removed at any time.
    KeyValue found = before < view.compactRevision() ? null : view.keyValueAt(after.key(), before);
    return found == null
        ? new Event(type, after, Event.Previous.COMPACTED, null)
        : new Event(type, after, Event.Previous.PRESENT, found);
  }

  /** The approximate size of {@code event} on the heap. */
  static long bytes(Event event) {
    return MemoryBudget.ENTRY_OVERHEAD_BYTES
        + bytes(event.keyValue())
        + bytes(event.previousKeyValue());
  }

  private static long bytes(@Nullable KeyValue entry) {
    return entry == null ? 0 : (long) entry.key().length() + entry.value().length();
  }
}
