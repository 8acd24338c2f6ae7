package io.replistore.core.internal.engine.request;

import io.replistore.api.Bytes;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.TxnPuts;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.lease.Lessor;
import io.replistore.core.internal.store.lease.LessorOptions;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a touch from reviving a key that only exists because its expiry waits behind a backlog.
 * Apply cannot reject such a touch, because members of release 0.5.0 would accept it. So the lease
 * is renewed first: the leader expires an overdue lease at once, and the touch then finds no key.
 *
 * @param proposer proposes the write itself
 */
public record OverdueTouches(
    LocalState state, Proposer proposer, ReadBarrier barrier, Supplier<LeaseAuthority> leases)
    implements Proposer {
  /** Without a backlog, expiry is not this late, and a touch costs nothing more than a put. */
  private static final long BACKLOG_NANOS = 2 * LessorOptions.DEFAULT.tick().toNanos();

  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    Command command = proposal.command();
    List<Bytes> keys = hasBacklog() ? touchedKeys(command.unconditional()) : List.of();
    if (keys.isEmpty()) {
      return proposer.propose(proposal);
    }
    Deadline deadline = Deadline.after(proposal.timeout(), state.ticker());
    return barrier
        .await(proposal.timeout())
        .thenApplyAsync(
            current -> state.store().read(view -> overdue(view, keys, command)),
            state.threads().background())
        .thenCompose(overdue ->
            CompletableFuture.allOf(
                overdue.stream()
                    .map(lease -> expire(lease, deadline.left()))
                    .toArray(CompletableFuture<?>[]::new)))
        .thenCompose(expired -> proposer.propose(proposal.withTimeout(deadline.left())));
  }

  private boolean hasBacklog() {
    ScheduleCodec.Clock clock = state.leases().clock();
    return clock.leases() > 0 && clock.head().nanos() < clock.nanos() - BACKLOG_NANOS;
  }

  private static List<Bytes> touchedKeys(Command command) {
    Stream<Op.Put> puts = Stream.empty();
    if (command instanceof Command.Put put) {
      puts = Stream.of(put.op());
    } else if (command instanceof Command.Txn txn) {
      puts = TxnPuts.all(txn.request());
    }
    return puts.filter(put -> put.value() == null).map(Op.Put::key).toList();
  }

  /**
   * The leader may hold a deadline back by the time that its grant took to commit. The renewal then
   * succeeds, which is only harmless if the write replaces the lease anyway.
   */
  private static Set<LeaseId> overdue(ReadView view, List<Bytes> keys, Command command) {
    long now = Objects.requireNonNull(StoredLeases.clock(view.snapshot())).nanos();
    boolean setsTtl = command instanceof Command.Put put && put.op().options().ttl().isPresent();
    Set<LeaseId> overdue = new LinkedHashSet<>();
    for (Bytes key : keys) {
      IndexEntry entry = view.latest(key);
      LeaseId id = entry == null || entry.lease() == 0 ? LeaseId.NONE : LeaseId.of(entry.lease());
      LeaseCodec.Entry lease = id.isNone() ? null : StoredLeases.find(view, id);
      if (lease != null && lease.isScheduled()) {
        long margin = setsTtl && lease.isOfKey() ? 0 : Lessor.COMMIT_WAIT_MAX.toNanos();
        if (lease.deadlineNanos() <= now - margin) {
          overdue.add(id);
        }
      }
    }
    return overdue;
  }

  private CompletableFuture<Void> expire(LeaseId lease, Duration timeout) {
    return leases
        .get()
        .keepAlive(lease, timeout)
        .thenAccept(renewed -> {})
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof LeaseNotFoundException
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure));
  }
}
