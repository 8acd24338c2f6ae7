package io.replistore.core.recipes.queue;

import io.replistore.core.recipes.queue.QueueIndex.Item;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a suspect apart from the other items of this process, so that an item that kills the
 * process takes no other to the dead-letter queue. A suspect is assigned once no claim is held, and
 * nothing else is assigned while it is held. Each waiter limits how long it is held back for that.
 * Guarded by the monitor's lock.
 */
final class Isolation {
  /** One claim that ends without a release is usually a crash or an outage with another cause. */
  private static final int SUSPICIOUS_DELIVERIES = 2;

  private final QueueIndex index;
  private final HeldClaims held;

  /** The mark of the suspect that was assigned last. */
  private @Nullable String suspect;

  private long assignedNanos;

  Isolation(QueueIndex index, HeldClaims held) {
    this.index = index;
    this.held = held;
  }

  /**
   * Whether the item's last claim has ended without a release, and either that was not its first
   * one or the next is its last. An item without deliveries left is not processed at all.
   */
  static boolean isSuspect(Deliveries state, long deliveriesMax) {
    return !state.isReleased()
        && state.count() >= Math.min(SUSPICIOUS_DELIVERIES, deliveriesMax - 1)
        && state.count() < deliveriesMax;
  }

  /** Until when {@code turn} must not get {@code item}; {@link Long#MIN_VALUE} if it may. */
  long heldBackUntil(QueueWaiter turn, Item item) {
    String alone = suspect;
    long sinceNanos;
    if (alone != null && (index.isReserved(alone) || held.has(alone))) {
      sinceNanos = assignedNanos;
    } else if (turn.suspects(item) && (index.hasReserved() || !held.isEmpty())) {
      sinceNanos = Math.max(item.openSinceNanos(), alone == null ? Long.MIN_VALUE : assignedNanos);
    } else {
      return Long.MIN_VALUE;
    }
    return turn.heldBackUntil(sinceNanos, held);
  }

  void onAssigned(QueueWaiter turn, Item item, long nowNanos) {
    if (turn.suspects(item)) {
      suspect = item.mark();
      assignedNanos = nowNanos;
    } else if (item.mark().equals(suspect)) {
      suspect = null; // it was released since
    }
  }
}
