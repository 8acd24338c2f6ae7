package io.replistore.core.internal.store.watch;

import io.replistore.api.watch.Event;
import io.replistore.core.internal.common.memory.MemoryBudget;

/**
 * Bounds the total memory of all backlogs. Their sizes cannot be summed, because many may share an
 * event. Instead, no backlog may hold an old event: everything queued is within a window of the
 * newest events, and that window has a size limit.
 *
 * <pre>
 *   older half   | newer half   | next event
 *                ^ middle       when the newer half is full, the older one is dropped
 * </pre>
 *
 * <p>Guarded by the hub's lock.
 */
final class RecentEvents {
  /** The cost of one watcher's reference to a shared event. */
  private static final int SHARE_BYTES = 4;

  private final long bytesMax;

  /** The size of the newer half. */
  private long bytes;

  /** The last revision of the older half. */
  private long middle;

  RecentEvents(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Forgets all events, because none is queued any more. */
  void clear() {
    bytes = 0;
    middle = 0;
  }

  /** Accounts for an event that at least one watcher receives. */
  void add(Event event) {
    bytes += MemoryBudget.ENTRY_OVERHEAD_BYTES + Backlog.bytes(event);
  }

  /** Accounts for {@code watchers} that share the same events. */
  void addShares(int watchers) {
    bytes += (long) SHARE_BYTES * watchers;
  }

  /**
   * Called once all events up to {@code revision} are accounted for. Returns the last revision
   * whose events may no longer be queued, or 0 if that revision has not changed.
   */
  long endCommit(long revision) {
    if (bytes < bytesMax / 2) {
      return 0;
    }
    long dropped = middle;
    middle = revision;
    bytes = 0;
    return dropped;
  }
}
