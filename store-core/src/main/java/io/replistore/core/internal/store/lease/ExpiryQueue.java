package io.replistore.core.internal.store.lease;

import io.replistore.core.internal.store.command.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The expired leases whose expiry must be proposed. They are proposed in batches, of which only a
 * few are in flight at a time, so that the cluster can do other work even if very many leases
 * expire at once.
 *
 * <p>A leader change gives all leases of the same TTL the same deadline. The expirations of such
 * {@linkplain LeaseEntry#inherited inherited} leases are also rate-limited, and yield to all
 * others. The others have no rate limit: they become due as fast as they were granted or renewed,
 * and a limit below that rate would let the backlog grow without bound.
 *
 * <p>Not thread-safe.
 */
final class ExpiryQueue {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final LessorOptions options;
  private final ArrayDeque<LeaseEntry> expired = new ArrayDeque<>();
  private final ArrayDeque<LeaseEntry> inherited = new ArrayDeque<>();
  private int inFlight;

  /** When the rate limit allows the next batch of inherited leases. */
  private long inheritedNanos;

  ExpiryQueue(LessorOptions options) {
    this.options = options;
  }

  void add(LeaseEntry entry) {
    (entry.inherited ? inherited : expired).add(entry);
  }

  /** When the rate limit releases the next batch; {@link TimerWheel#NEVER} if it holds none. */
  long wakeNanos() {
    return inherited.isEmpty() || isBusy() ? TimerWheel.NEVER : inheritedNanos;
  }

  private boolean isBusy() {
    return inFlight >= options.expireInFlightMax();
  }

  /** The next batch to propose; null if there is none, or if it has to wait. */
  @Nullable Expiry next(long nowNanos) {
    if (isBusy()) {
      return null;
    }
    List<LeaseEntry> entries = take(expired);
    if (entries.isEmpty() && nowNanos >= inheritedNanos) {
      entries = take(inherited);
      inheritedNanos = nowNanos + entries.size() * SECOND_NANOS / options.inheritedPerSecondMax();
    }
    if (entries.isEmpty()) {
      return null;
    }
    inFlight++;
    return new Expiry(entries);
  }

  private List<LeaseEntry> take(ArrayDeque<LeaseEntry> queue) {
    List<LeaseEntry> entries = new ArrayList<>();
    while (entries.size() < options.expireIdsMax() && !queue.isEmpty()) {
      LeaseEntry entry = queue.remove();
      if (!entry.ended) {
        entries.add(entry);
      }
    }
    return entries;
  }

  /** A batch in flight has finished, so another can be proposed. */
  void settle() {
    inFlight--;
  }

  /** A proposal to expire some leases. */
  static final class Expiry extends LeaseProposal {
    final List<LeaseEntry> entries;

    Expiry(List<LeaseEntry> entries) {
      this.entries = entries;
    }

    @Override
    Command command() {
      return new Command.LeaseExpire(entries.stream().map(entry -> entry.lease).toList());
    }
  }
}
