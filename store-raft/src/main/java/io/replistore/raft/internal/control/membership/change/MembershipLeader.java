package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MembershipChangeInProgressException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.OpenRequests;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.ClusterVersion.Feature;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberChange.AddLearner;
import io.replistore.core.internal.store.members.MemberChange.Bootstrap;
import io.replistore.core.internal.store.members.MemberChange.Demote;
import io.replistore.core.internal.store.members.MemberChange.Forget;
import io.replistore.core.internal.store.members.MemberChange.Hold;
import io.replistore.core.internal.store.members.MemberChange.Move;
import io.replistore.core.internal.store.members.MemberChange.Promote;
import io.replistore.core.internal.store.members.MemberChange.Relocate;
import io.replistore.core.internal.store.members.MemberChange.Remove;
import io.replistore.core.internal.store.members.MemberChange.Renew;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTable.Pending;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberAddresses;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.peers.Presence;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MemberChangeCodec.Request;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.data.propose.RaftProposer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles membership change requests while this member is the leader. It rejects a change that
 * would put the quorum at risk; otherwise it starts the change and responds when {@link
 * MemberChangeDriver} has completed it. A retry, which has the same number, waits for the change
 * that the first attempt started.
 */
public final class MembershipLeader {
  /** A learner can be promoted when it has this many percent of the leader's log, as in etcd. */
  private static final int READY_PERCENT = 90;

  /**
   * The minimum time that a member gets to respond before it counts as down, if the deadline
   * allows: a busy machine has pauses.
   */
  private static final Duration RESPONSE_TIME_MIN = Duration.ofSeconds(2);

  /** How often a promoted member is polled until it knows that it is a voter. */
  private static final Duration PROMOTION_POLL = Duration.ofMillis(10);

  private final Members members;
  private final LeaderTracker leadership;
  private final RaftProposer proposer;
  private final ReadBarrier barrier;
  private final Prober prober;
  private final ReplicationControl replication;

  private final MemberClock clock;
  private final Duration requestTimeout;
  private final Retries retries;
  private final OpenRequests<Waiter> waiters;

  public MembershipLeader(
      MemberContext context,
      RaftProposer proposer,
      ReadBarrier barrier,
      Prober prober,
      ReplicationControl replication) {
    this.members = context.members();
    this.leadership = context.leadership();
    this.proposer = proposer;
    this.barrier = barrier;
    this.prober = prober;
    this.replication = replication;

    this.clock = context.timing();
    this.requestTimeout = context.config().requestTimeout();
    this.waiters = new OpenRequests<>(context.ticker(), Duration.ZERO);
    this.retries = context.timing().retries();
  }

  /**
   * Makes a change initiated by this leader, unless another one is in progress.
   *
   * @return see {@link #change(Request, Duration)}
   */
  public CompletableFuture<MemberTable> change(MemberChange change) {
    return begin(new Request(ChangeNumbers.ofLeader(), change), requestTimeout);
  }

  /**
   * Admits an instance. If an unreachable member had its address, that member is no longer there
   * but may be elsewhere, so it only loses the address and keeps its vote.
   */
  public CompletableFuture<MemberTable> admit(AddLearner add) {
    return members.table().members().stream()
        .filter(member -> member.address().equals(add.address()))
        .map(MemberEntry::id)
        .findFirst()
        .map(before -> releaseAddress(before, add).thenCompose(done -> change(add)))
        .orElseGet(() -> change(add));
  }

  /**
   * Does nothing if {@code before} responds or {@code add} does not; {@code add} is then rejected.
   */
  private CompletableFuture<?> releaseAddress(MemberId before, AddLearner add) {
    CompletableFuture<Boolean> isSilent =
        prober.poll(before, prober.timeout()).thenApply(Optional::isEmpty);
    return isAt(add.id(), add.address(), prober.timeout())
        .thenCombine(isSilent, Boolean::logicalAnd)
        .thenCompose(isGone ->
            isGone
                ? change(new Move(before, MemberAddresses.nowhere(before)))
                : CompletableFuture.completedFuture(members.table()));
  }

  private CompletableFuture<Boolean> isAt(MemberId id, String address, Duration limit) {
    return prober.lookAt(id, address, limit).thenApply(Presence::isReachable);
  }

  /**
   * Makes a change that an application requests.
   *
   * @return the table right after; fails with {@link NotLeaderSignal} if this member is not the
   *     leader or has only just been elected, and with {@link IndeterminateException} if the change
   *     was begun but its result is not known
   */
  public CompletableFuture<MemberTable> change(Request request, Duration timeout) {
    Deadline deadline = clock.deadline(timeout);
    return confirmRejection(request.change(), timeout)
        .thenCompose(confirmed -> begin(request, deadline.left()))
        .exceptionallyCompose(rejection ->
            Futures.cause(rejection) instanceof MembershipChangeInProgressException
                ? changeLater(request, deadline, rejection)
                : CompletableFuture.failedFuture(rejection));
  }

  /**
   * A rejection never reaches the log, so it is a read and must be linearizable: a deposed leader
   * would reject from a table that lacks changes which the caller has already made.
   */
  private CompletableFuture<Void> confirmRejection(MemberChange change, Duration timeout) {
    try {
      members.table().check(change);
    } catch (StoreException rejection) {
      if (leadership.view().isLeading()) {
        return barrier
            .await(timeout.dividedBy(2))
            .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new NotLeaderSignal()));
      }
    }
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Waits for the change in progress if a leader initiated it, because applications cannot predict
   * those, and then makes this change.
   */
  private CompletableFuture<MemberTable> changeLater(
      Request request, Deadline deadline, Throwable rejection) {
    Optional<Pending> pending = members.table().pending();
    if (pending.isPresent() && !ChangeNumbers.isOfLeader(pending.get().number())) {
      return CompletableFuture.failedFuture(rejection);
    }
    return pending
        .map(one -> new Request(one.number(), one.change()))
        .map(one -> awaitSettled(one, deadline.left()))
        .orElseGet(() -> CompletableFuture.completedFuture(members.table()))
        .handle((table, failure) -> deadline.left())
        .thenCompose(left ->
            left.isZero() ? CompletableFuture.failedFuture(rejection) : change(request, left));
  }

  private CompletableFuture<MemberTable> begin(Request request, Duration timeout) {
    LeaderTracker.View view = leadership.view();
    if (!view.isLeading()) {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    MemberTable table = members.table();
    if (table.isEmpty()) {
      // This member is still bootstrapping the cluster.
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    long number = request.number();
    if (table.isPending(number) || table.settled(number).isPresent()) {
      return whenSettled(request, timeout);
    }
    Duration responseTimeout = responseTimeout(timeout);
    return check(table, request.change(), responseTimeout)
        .thenCompose(checked -> complete(table, request.change(), responseTimeout))
        .thenCompose(change ->
            proposer.proposeInTerm(
                new Command.BeginMemberChange(number, change), view.term(), timeout))
        .thenCompose(outcome -> afterBegin(outcome, request, timeout));
  }

  /** How long to wait for members, leaving time to report that they did not respond. */
  private Duration responseTimeout(Duration timeout) {
    Duration half = timeout.dividedBy(2);
    return Collections.max(
        List.of(prober.timeout(), Collections.min(List.of(RESPONSE_TIME_MIN, half))));
  }

  private CompletableFuture<MemberTable> afterBegin(
      Outcome outcome, Request request, Duration timeout) {
    return outcome instanceof Outcome.Rejected rejected
        ? CompletableFuture.failedFuture(rejected.reason())
        : whenSettled(request, timeout);
  }

  /** Queries a new member's incarnation. A member that is not running yet is renewed later. */
  private CompletableFuture<MemberChange> complete(
      MemberTable table, MemberChange change, Duration responseTimeout) {
    if (!(change instanceof AddLearner add) || !table.version().supports(Feature.INCARNATIONS)) {
      return CompletableFuture.completedFuture(change);
    }
    return isAt(add.id(), add.address(), responseTimeout)
        .thenCompose(
            isThere -> isThere ? CompletableFuture.completedFuture(null) : checkNotElsewhere(add))
        .thenApply(checked -> prober.known().get(add.id()).incarnation().orElse(Incarnation.FIRST))
        .thenApply(known -> new AddLearner(add.id(), add.address(), known));
  }

  /**
   * Fails if an instance with that name is waiting at another address. It is not the intended one,
   * but may be a forgotten member that is still running, which would be found there and rejoin.
   */
  private CompletableFuture<?> checkNotElsewhere(AddLearner add) {
    Optional<String> other =
        prober.known().table().newcomers(members.table()).stream()
            .filter(one -> one.member().equals(add.id()) && !one.address().equals(add.address()))
            .map(MemberSettings::address)
            .findFirst();
    if (other.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    Member instance = new Member(add.id(), other.get(), false);
    return isAt(add.id(), other.get(), prober.timeout())
        .thenAccept(isElsewhere -> {
          if (isElsewhere) {
            throw new MemberExistsException(instance);
          }
        });
  }

  /** Checks whether {@code change} can be begun now; fails with the reason if not. */
  private CompletableFuture<?> check(
      MemberTable table, MemberChange change, Duration responseTimeout) {
    try {
      table.check(change);
    } catch (StoreException e) {
      return CompletableFuture.failedFuture(e);
    }
    if (change instanceof Promote promote) {
      return checkReady(promote.id(), responseTimeout)
          .thenCompose(ready -> checkQuorum(promote.id(), true, responseTimeout));
    }
    if (change instanceof Renew && members.voters().contains(change.member())) {
      return checkQuorumWithout(change.member(), responseTimeout);
    }
    boolean needsAutopilot =
        switch (change) {
          case Demote _, Forget _, Hold _ -> true;
          case Bootstrap _, AddLearner _, Promote _, Renew _, Remove _, Move _, Relocate _ -> false;
        };
    if (needsAutopilot && !table.version().supports(Feature.AUTOPILOT)) {
      return CompletableFuture.failedFuture(
          new UnavailableException(
              "some members may run an older release that does not support this change"));
    }
    return takesVote(change)
        ? checkQuorum(change.member(), false, responseTimeout)
        : CompletableFuture.completedFuture(null);
  }

  private boolean takesVote(MemberChange change) {
    return switch (change) {
      case Demote _, Forget _, Remove _ -> members.voters().contains(change.member());
      case Bootstrap _, AddLearner _, Promote _, Renew _, Hold _, Move _, Relocate _ -> false;
    };
  }

  /**
   * Fails unless the learner has most of the log and is not being sent a snapshot: promoting
   * restarts the replication to it, and the snapshot would have to be sent again.
   */
  private CompletableFuture<?> checkReady(MemberId learner, Duration responseTimeout) {
    long leaderIndex = prober.self().committedIndex();
    return prober
        .poll(learner, responseTimeout)
        .thenApply(report -> report.map(MemberReport::appliedIndex).orElse(0L))
        .thenAccept(matched -> {
          if (!isReady(matched, leaderIndex) || replication.isSendingSnapshot(learner)) {
            throw new LearnerNotReadyException(learner, matched, leaderIndex);
          }
        });
  }

  /** Whether a learner with {@code applied} entries of the log has most of it. */
  public static boolean isReady(long applied, long leaderIndex) {
    return applied > 0 && applied >= leaderIndex * READY_PERCENT / 100;
  }

  /** Polls all members that would be voters after the change, and fails if too few respond. */
  private CompletableFuture<?> checkQuorum(
      MemberId changed, boolean added, Duration responseTimeout) {
    Set<MemberId> after = new TreeSet<>(members.voters());
    if (added) {
      after.add(changed);
    } else {
      after.remove(changed);
    }
    return checkServing(after, after.size() / 2 + 1, responseTimeout);
  }

  /**
   * Fails unless the other voters can commit without {@code lost}. Otherwise the readmission would
   * stay in the log until the old directory of {@code lost} returns, and then remove the very vote
   * that has restored the quorum.
   */
  private CompletableFuture<?> checkQuorumWithout(MemberId lost, Duration responseTimeout) {
    Set<MemberId> others = new TreeSet<>(members.voters());
    int quorum = others.size() / 2 + 1;
    others.remove(lost);
    return checkServing(others, quorum, responseTimeout);
  }

  private CompletableFuture<?> checkServing(
      Set<MemberId> voters, int quorum, Duration responseTimeout) {
    return prober
        .serving(List.copyOf(voters), quorum, responseTimeout)
        .thenAccept(responding -> {
          if (responding.size() < quorum) {
            Set<MemberId> silent = new HashSet<>(voters);
            silent.removeAll(responding);
            throw new QuorumAtRiskException(quorum, responding, silent);
          }
        });
  }

  private CompletableFuture<MemberTable> whenSettled(Request request, Duration timeout) {
    CompletableFuture<MemberTable> settled = awaitSettled(request, timeout);
    if (!(request.change() instanceof Promote promote)) {
      return settled;
    }
    Deadline deadline = clock.deadline(timeout.dividedBy(2));
    return settled.thenCompose(table -> {
      CompletableFuture<Void> known = new CompletableFuture<>();
      awaitKnowsOfVote(promote.id(), deadline, known);
      return known.thenApply(done -> table);
    });
  }

  /** So that a promoted member accepts requests when the caller gets the response. */
  private void awaitKnowsOfVote(MemberId id, Deadline deadline, CompletableFuture<Void> known) {
    Retries.begin(
        () -> prober.poll(id, prober.timeout()),
        (report, error) -> {
          if (error != null
              || report.filter(one -> one.role() == Role.LEARNER).isEmpty()
              || deadline.isOver()) {
            known.complete(null);
          } else {
            retries.after(
                PROMOTION_POLL,
                new CompletableFuture<>(),
                () -> awaitKnowsOfVote(id, deadline, known));
          }
        });
  }

  private CompletableFuture<MemberTable> awaitSettled(Request request, Duration timeout) {
    Waiter waiter = new Waiter(request, clock.deadline(timeout));
    waiters.add(waiter);
    // Register before checking, so that a change between the two lines is not missed.
    waiter.checkProgress(members.table());
    if (!leadership.view().isLeading()) {
      waiter.lose();
    }
    return waiter.future;
  }

  public void onTable(MemberTable table) {
    waiters.forEach(waiter -> waiter.checkProgress(table));
  }

  /**
   * The leader has changed. If this member is no longer the leader, the next leader completes its
   * changes.
   */
  public void onLeadership(LeaderTracker.View view) {
    if (!view.isLeading()) {
      waiters.forEach(Waiter::lose);
    }
  }

  /** A request that waits until its change is complete. */
  private final class Waiter implements OpenRequests.Request {
    final CompletableFuture<MemberTable> future = new CompletableFuture<>();
    private final Request request;
    private final Deadline deadline;

    Waiter(Request request, Deadline deadline) {
      this.request = request;
      this.deadline = deadline;
    }

    void checkProgress(MemberTable table) {
      Optional<Boolean> isDone = table.settled(request.number()).map(settled -> settled.done());
      isDone.ifPresent(done -> end(table, done ? null : takenBack()));
    }

    /**
     * The failure of a change that was undone. This is always a promotion, whose learner was too
     * slow.
     */
    private StoreException takenBack() {
      MemberId learner = request.change().member();
      long applied =
          prober.known().get(learner).lastReport().map(MemberReport::appliedIndex).orElse(0L);
      return new LearnerNotReadyException(learner, applied, prober.self().committedIndex());
    }

    void lose() {
      end(null, new IndeterminateException("leadership was lost before the change was finished"));
    }

    private void end(@Nullable MemberTable table, @Nullable StoreException failure) {
      waiters.remove(this);
      if (failure == null) {
        future.complete(table);
      } else {
        future.completeExceptionally(failure);
      }
    }

    @Override
    public long deadlineNanos() {
      return deadline.nanos();
    }

    @Override
    public void expire() {
      end(null, new IndeterminateException("the membership change did not finish in time"));
    }
  }
}
