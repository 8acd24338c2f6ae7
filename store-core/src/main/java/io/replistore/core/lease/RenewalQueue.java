package io.replistore.core.lease;

import io.replistore.api.error.OverloadedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.command.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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

  private record Waiting(LeaseId id, CompletableFuture<Void> applied) {}

  RenewalQueue(int batchMax) {
    this.batchMax = batchMax;
  }

  CompletableFuture<Void> add(LeaseId id) {
    if (waiting.size() >= WAITING_MAX) {
      return CompletableFuture.failedFuture(
          new OverloadedException("the limit of renewals that wait for a commit", WAITING_MAX));
    }
    Waiting renewal = new Waiting(id, new CompletableFuture<>());
    waiting.add(renewal);
    return renewal.applied();
  }

  /**
   * The next batch to propose; null if there is none or one is in flight.
   *
   * @param mayTrack whether the leader has the memory for more leases
   */
  @Nullable Renewals next(boolean mayTrack) {
    if (!inFlight.isEmpty() || waiting.isEmpty()) {
      return null;
    }
    inFlight = new ArrayList<>();
    while (inFlight.size() < batchMax && !waiting.isEmpty()) {
      inFlight.add(waiting.remove());
    }
    return new Renewals(inFlight.stream().map(Waiting::id).distinct().toList(), mayTrack);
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
    return responses;
  }

  /** The renewals that have not completed. */
  List<CompletableFuture<Void>> unfinished() {
    return Stream.concat(inFlight.stream(), waiting.stream()).map(Waiting::applied).toList();
  }

  /** A proposal to renew some leases. */
  static final class Renewals extends Proposal {
    private final Command command;

    private Renewals(List<LeaseId> ids, boolean mayTrack) {
      command = new Command.LeaseRenew(ids, mayTrack);
    }

    @Override
    Command command() {
      return command;
    }
  }
}
