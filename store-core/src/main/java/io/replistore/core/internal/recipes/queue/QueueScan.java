package io.replistore.core.internal.recipes.queue;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A listing of the head of a queue at one revision. A long one can outlast a call's timeout; the
 * next call then resumes it. Not thread-safe.
 */
final class QueueScan {
  private final QueueStorage storage;
  private final Revision revision;
  private final QueueIndex index;
  private final long epoch;
  private final long nanos;
  private final Iterator<KeyValue> entries;
  private final Extent extent;

  /** The listing continues until it has all items up to this one; null until there are enough. */
  private @Nullable Item lastWanted;

  private boolean isDone;

  /**
   * How far a listing goes.
   *
   * @param items how many claimable items are enough
   * @param lastTaken listed in any case, so that a lost claim can be told from a completed one
   * @param looksPastRetries whether only the items that are new count for that
   */
  record Extent(int items, @Nullable Item lastTaken, boolean looksPastRetries) {}

  /**
   * Continues {@code begun} if that is still possible, and otherwise starts a listing. Returns when
   * that {@link #isDone}, or at the timeout of {@code timing}.
   */
  static QueueScan advance(
      @Nullable QueueScan begun, QueueStorage storage, Extent extent, RequestTimeouts timing) {
    boolean resumes =
        begun != null && begun.epoch == storage.sessions().context().epoch().getAsLong();
    try {
      QueueScan scan = begun != null && resumes ? begun : new QueueScan(storage, timing, extent);
      scan.resume(timing.next().map(time -> BlockingWaits.deadline(time, storage.ticker())));
      return scan;
    } catch (CompactedException e) {
      if (resumes) {
        return advance(null, storage, extent, timing);
      }
      throw new UnavailableException("the queue was compacted while it was read", e);
    }
  }

  /** Only reads the newest revision. */
  private QueueScan(QueueStorage storage, RequestTimeouts timing, Extent extent) {
    this.extent = extent;
    this.storage = storage;
    this.epoch = storage.sessions().context().epoch().getAsLong();
    this.revision =
        storage
            .store()
            .kv()
            .get(storage.keys().added(), o -> timing.next().map(o::timeout).orElse(o))
            .revision();
    this.index = storage.newIndex(extent.looksPastRetries());
    this.nanos = storage.ticker().nanos();
    index.endDelays(storage.ticker().epochMillis(), nanos);
    QueueKeys keys = storage.keys();
    this.entries =
        Stream.concat(
                stream(keys.claimsAndItems()).takeWhile(entry -> !isEnd(entry)),
                stream(keys.line()))
            .iterator();
  }

  private boolean isEnd(KeyValue next) {
    if (lastWanted == null) {
      lastWanted = index.lastOnceThereAre(extent.items(), extent.lastTaken());
    }
    return index.endBefore(next, lastWanted);
  }

  private Stream<KeyValue> stream(KeyRange range) {
    return storage.store().kv().stream(range, o -> o.serializable().atRevision(revision));
  }

  private void resume(Optional<Deadline> end) {
    while (entries.hasNext()) {
      if (end.filter(Deadline::isOver).isPresent()) {
        return;
      }
      index.put(entries.next(), nanos);
    }
    isDone = true;
  }

  boolean isDone() {
    return isDone;
  }

  /** The epoch in which it was started. */
  long epoch() {
    return epoch;
  }

  Revision revision() {
    return revision;
  }

  QueueIndex index() {
    return index;
  }
}
