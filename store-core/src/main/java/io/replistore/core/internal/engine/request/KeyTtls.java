package io.replistore.core.internal.engine.request;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.RequestValidator;
import io.replistore.core.internal.frontend.Touches;
import io.replistore.core.internal.frontend.TxnPuts;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.members.ClusterVersion;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the puts with a TTL for the log, by applying this member's limits to the TTL. While some
 * member cannot read such puts, this step grants ordinary leases first. The keys then expire as
 * usual, but a lease outlasts a key that is overwritten.
 */
public final class KeyTtls implements Proposer {
  private static final Duration VERSION_POLL = Duration.ofMillis(10);

  /** A new cluster gets its version right after its first election. */
  private static final int VERSION_POLLS_MAX = 50;

  private final LocalState state;
  private final Proposer proposer;
  private final ReadBarrier barrier;
  private final Supplier<ClusterVersion> version;
  private final RequestValidator validator;

  public KeyTtls(
      LocalState state, Proposer proposer, ReadBarrier barrier, Supplier<ClusterVersion> version) {
    this.state = state;
    this.proposer = proposer;
    this.barrier = barrier;
    this.version = version;
    validator = new RequestValidator(state.limits());
  }

  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    Command command = proposal.command();
    if (firstTtl(command).isEmpty()) {
      return proposer.propose(proposal);
    }
    if (state.leaseMemory().isFull()
        && !version.get().supports(ClusterVersion.Feature.LEASE_CLOCK)) {
      return CompletableFuture.failedFuture(state.leaseMemory().rejection());
    }
    Command limited = map(command, put -> put.ttl().map(ttl -> put.ttl(granted(ttl))).orElse(put));
    if (isSupported()) {
      return proposer.propose(proposal.withCommand(limited));
    }
    Deadline deadline = Deadline.after(proposal.timeout(), state.ticker());
    return barrier
        .await(proposal.timeout())
        .thenCompose(caughtUp -> whenVersionIsKnown(VERSION_POLLS_MAX))
        .thenCompose(known -> proposeCompatibly(limited, proposal.id(), deadline));
  }

  private Duration granted(Duration ttl) {
    return Duration.ofMillis(validator.leaseTtlMillis(ttl));
  }

  private boolean isSupported() {
    return version.get().supports(ClusterVersion.Feature.KEY_TTL);
  }

  private CompletableFuture<Void> whenVersionIsKnown(int polls) {
    if (polls == 0 || version.get() != ClusterVersion.V0_1) {
      return completedFuture(null);
    }
    CompletableFuture<Void> due = new CompletableFuture<>();
    state.ticker().schedule(VERSION_POLL, () -> due.complete(null));
    return due.thenCompose(none -> whenVersionIsKnown(polls - 1));
  }

  /** Replaces one TTL after the other by a lease, which the puts with that TTL share. */
  private CompletableFuture<Outcome> proposeCompatibly(
      Command command, @Nullable RequestId id, Deadline deadline) {
    Optional<Duration> ttl = firstTtl(command);
    if (ttl.isEmpty() || isSupported()) {
      return proposer.propose(new Proposal(command, id, deadline.left()));
    }
    LeaseId lease = Touches.newSubstitute();
    Command attached = map(command, put -> put.ttl().equals(ttl) ? put.lease(lease) : put);
    return proposer
        .propose(
            new Proposal(
                new Command.LeaseGrant(lease, ttl.get().toMillis(), state.quota().bytes()),
                deadline.left()))
        .thenCompose(outcome ->
            outcome instanceof Outcome.Rejected
                ? completedFuture(outcome)
                : proposeCompatibly(attached, id, deadline));
  }

  /** Whether {@code command} may grant, renew or checkpoint a lease. */
  public static boolean setsDeadlines(Command command) {
    return switch (command) {
      case Command.Conditional conditional -> setsDeadlines(conditional.write());
      case Command.Put _, Command.Txn _ -> firstTtl(command).isPresent();
      case Command.LeaseGrant _, Command.LeaseRenew _, Command.LeaseCheckpoint _ -> true;
      case Command.Delete _,
          Command.Compact _,
          Command.LeaseRevoke _,
          Command.LeaseExpire _,
          Command.LeaseTick _,
          Command.BeginMemberChange _,
          Command.SettleMemberChange _ ->
          false;
    };
  }

  private static Optional<Duration> firstTtl(Command command) {
    return switch (command) {
      case Command.Conditional conditional -> firstTtl(conditional.write());
      case Command.Put put -> put.op().options().ttl();
      case Command.Txn txn -> TxnPuts.firstTtl(txn.request());
      case Command.Delete _,
          Command.Compact _,
          Command.LeaseGrant _,
          Command.LeaseRevoke _,
          Command.LeaderCommand _ ->
          Optional.empty();
    };
  }

  /** {@code command} with {@code change} applied to the options of all its puts. */
  private static Command map(Command command, UnaryOperator<PutOptions> change) {
    return switch (command) {
      case Command.Conditional(var condition, var write) ->
          new Command.Conditional(condition, map(write, change));
      case Command.Put(var op, long quotaBytes) ->
          new Command.Put(TxnPuts.map(op, change), quotaBytes);
      case Command.Txn(var request, long responseBytesMax, long quotaBytes) ->
          new Command.Txn(TxnPuts.map(request, change), responseBytesMax, quotaBytes);
      case Command.Delete _,
          Command.Compact _,
          Command.LeaseGrant _,
          Command.LeaseRevoke _,
          Command.LeaderCommand _ ->
          command;
    };
  }
}
