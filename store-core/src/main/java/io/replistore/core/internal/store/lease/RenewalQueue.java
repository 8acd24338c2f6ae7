package io.replistore.core.internal.store.lease;

import io.replistore.api.error.OverloadedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.command.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The renewals of scheduled leases, each of which needs a write. One batch is in flight at a time.
 * Not thread-safe.
 */
final class RenewalQueue {
  /** More than the members admit together with their default limits. */
  private static final int WAITING_MAX = 50_000;

  private final int batchMax;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private List<Waiting> inFlight = List.of();
  private final Set<LeaseId> idsInFlight = new LinkedHashSet<>();

  private record Waiting(LeaseId id, long sinceNanos, CompletableFuture<Void> applied) {}

  RenewalQueue(int batchMax) {
    this.batchMax = batchMax;
  }

  CompletableFuture<Void> add(LeaseId id, long nowNanos) {
    if (waiting.size() >= WAITING_MAX) {
      return CompletableFuture.failedFuture(
          new OverloadedException("the limit of renewals that wait for a commit", WAITING_MAX));
    }
    Waiting renewal = new Waiting(id, nowNanos, new CompletableFuture<>());
    waiting.add(renewal);
    return renewal.applied();
  }

  /**
   * The next batch to propose; null if there is none or one is in flight.
   *
   * @param mayTrack whether the leader has the memory for more leases
   * @param dueNanos supplies the latest deadline that is too late for a renewal
   */
  @Nullable LeaseProposal next(boolean mayTrack, LongSupplier dueNanos) {
    if (!inFlight.isEmpty() || waiting.isEmpty()) {
      return null;
    }
    long due = dueNanos.getAsLong();
    inFlight = new ArrayList<>();
    while (inFlight.size() < batchMax && !waiting.isEmpty()) {
      inFlight.add(waiting.remove());
    }
    inFlight.forEach(renewal -> idsInFlight.add(renewal.id()));
    return LeaseProposal.of(new Command.LeaseRenew(List.copyOf(idsInFlight), due, mayTrack));
  }

  boolean isInFlight(LeaseId id) {
    return idsInFlight.contains(id);
  }

  /** The batch in flight has finished. Returns the actions that complete its renewals. */
  List<Runnable> settle(@Nullable Throwable failure) {
    List<Runnable> responses = new ArrayList<>();
    for (Waiting renewal : inFlight) {
      CompletableFuture<Void> applied = renewal.applied();
      responses.add(
          failure == null
              ? () -> applied.complete(null)
              : () -> applied.completeExceptionally(failure));
    }
    inFlight = List.of();
    idsInFlight.clear();
    return responses;
  }

  /** When the oldest renewal arrived that is not proposed yet. */
  long waitingNanos() {
    return waiting.isEmpty() ? TimerWheel.NEVER : waiting.element().sinceNanos();
  }

  /** The renewals that have not completed. */
  List<CompletableFuture<Void>> unfinished() {
    return Stream.concat(inFlight.stream(), waiting.stream()).map(Waiting::applied).toList();
  }
}
