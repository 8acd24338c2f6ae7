package io.replistore.core.internal.recipes.queue;

import io.replistore.api.coordination.QueueOptions;
import io.replistore.core.internal.common.util.Nanos;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an item that may kill the process apart from the other items of this process, so that it
 * takes none of them to the dead-letter queue. Such a <em>suspect</em> is assigned once no claim is
 * held, and nothing else is assigned while it is held. Not thread-safe.
 */
final class PoisonMessages {
  /** How long one suspect holds a plain consumer back. */
  static final Duration CONSUMER_TIMEOUT = Duration.ofSeconds(10);

  /** One claim that ends without a release is usually a crash or an outage with another cause. */
  private static final int SUSPICIOUS_DELIVERIES = 2;

  private final QueueIndex index;
  private final HeldClaims held;

  /** The ID of the suspect that was assigned last. */
  private @Nullable String suspect;

  private long assignedNanos;

  PoisonMessages(QueueIndex index, HeldClaims held) {
    this.index = index;
    this.held = held;
  }

  /**
   * Whether the item's last claim has ended without a release, and either that was not its first
   * one or the next is its last. Without a limit, a plain consumer blames no item.
   */
  private static boolean suspects(Waiter waiter, Item item) {
    Deliveries state = item.deliveries();
    return (waiter.worker != null || waiter.deliveriesMax != QueueOptions.UNLIMITED)
        && !state.isReleased()
        && state.charged() >= Math.min(SUSPICIOUS_DELIVERIES, waiter.deliveriesMax - 1)
        && state.charged() < waiter.deliveriesMax;
  }

  /** Until when {@code waiter} must not get {@code item}; {@link Long#MIN_VALUE} if it may. */
  long heldBackUntil(Waiter waiter, Item item) {
    long sinceNanos;
    if (suspect != null && (index.isReserved(suspect) || held.has(suspect))) {
      sinceNanos = assignedNanos;
    } else if (suspects(waiter, item) && (index.hasReserved() || !held.isEmpty())) {
      sinceNanos =
          Math.max(item.openSinceNanos(), suspect == null ? Long.MIN_VALUE : assignedNanos);
    } else {
      return Long.MIN_VALUE;
    }
    if (waiter.worker != null) {
      return Nanos.plus(sinceNanos, Nanos.of(waiter.worker.itemTimeout()));
    }
    // The application's threads may wait for each other, so they get an item by the end of their
    // call, and at once if they already hold one.
    return held.hasOneOf(waiter.thread)
        ? Long.MIN_VALUE
        : Math.min(Nanos.plus(sinceNanos, CONSUMER_TIMEOUT.toNanos()), waiter.deadline.nanos());
  }

  void onAssigned(Waiter waiter, Item item, long nowNanos) {
    if (suspects(waiter, item)) {
      suspect = item.id();
      assignedNanos = nowNanos;
    } else if (item.id().equals(suspect)) {
      suspect = null; // it was released since
    }
  }
}
