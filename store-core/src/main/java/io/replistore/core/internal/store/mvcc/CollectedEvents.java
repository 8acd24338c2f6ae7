package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of a batch for the {@link CommitListener}, up to a heap budget. Starting with
 * the first request that does not fit, events are dropped and must be read from the history.
 * Confined to the apply thread.
 */
final class CollectedEvents {
  private final CommitListener listener;
  private final boolean isWanted;
  private final boolean wantsPrevious;
  private final long bytesMax;
  private final List<Event> events = new ArrayList<>();
  private long bytes;

  /** The number of events from completed requests, and the revision of the last such request. */
  private int endedCount;

  private long endedRevision;
  private boolean full;

  CollectedEvents(CommitListener listener, long baseRevision) {
    this.listener = listener;
    // Read once, so that a watcher that registers in the middle of a revision does not get only
    // part of the revision.
    this.isWanted = listener.wantsEvents();
    this.wantsPrevious = listener.wantsPrevious();
    this.bytesMax = isWanted ? listener.eventBytesMax() : 0;
    this.endedRevision = baseRevision;
  }

  boolean wantsPrevious() {
    return wantsPrevious;
  }

  /** Records a put. {@code previous} is null if the key did not exist. */
  void put(Bytes key, Bytes value, IndexEntry entry, @Nullable IndexEntry previous) {
    if (isWanted && !full) {
      add(event(Event.Type.PUT, entry.toKeyValue(key, value), previous));
    }
  }

  void delete(Bytes key, long revision, IndexEntry previous) {
    if (isWanted && !full) {
      KeyValue tombstone =
          new KeyValue(key, Bytes.empty(), Revision.ZERO, Revision.of(revision), 0, LeaseId.NONE);
      add(event(Event.Type.DELETE, tombstone, previous));
    }
  }

  private Event event(Event.Type type, KeyValue after, @Nullable IndexEntry previous) {
    if (wantsPrevious && previous == null) {
      return new Event(type, after, Event.Previous.ABSENT, null);
    }
    // Never read the storage here. A watcher reads a missing previous value itself, later.
    Bytes value = wantsPrevious && previous != null ? previous.value() : null;
    return previous == null || value == null
        ? new Event(type, after, Event.Previous.NOT_REQUESTED, null)
        : new Event(type, after, Event.Previous.PRESENT, previous.toKeyValue(after.key(), value));
  }

  private void add(Event event) {
    bytes += EventSelection.bytes(event);
    if (bytes <= bytesMax) {
      events.add(event);
    } else {
      full = true;
      events.subList(endedCount, events.size()).clear();
    }
  }

  /** Ends the current request, after which the store is at {@code revision}. */
  void endRequest(long revision) {
    if (!full) {
      endedCount = events.size();
      endedRevision = revision;
    }
  }

  /** Whether the next request should get a batch of its own, so that its events fit. */
  boolean isAlmostFull() {
    return isWanted && bytes > bytesMax / 2;
  }

  /** Notifies the listener that {@code revision} was committed. */
  void publish(long revision) {
    if (!full) {
      listener.onCommit(revision, events);
      return;
    }
    if (endedCount > 0) {
      listener.onCommit(endedRevision, events);
    }
    listener.onLargeCommit(revision);
  }
}
