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
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.store.command.Command;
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
import io.replistore.raft.internal.common.context.Procedures;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MemberChangeCodec.Request;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.data.propose.RaftProposer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Handles membership change requests while this member is the leader. It rejects a change that
 * would put the quorum at risk; otherwise it starts the change and responds when {@link
 * MemberChangeDriver} has completed it. A retry, which has the same number, waits for the change
 * that the first attempt started.
 *
 * <p>The public methods do not block. Each request runs as one of the {@link Procedures}.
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

  private final Procedures procedures;
  private final MemberClock clock;
  private final Duration requestTimeout;

  /**
   * The learners that were added before their incarnation was known, each with the term of that.
   */
  private final Map<MemberId, Long> assumed = new ConcurrentHashMap<>();

  /** Completes when the table or the leader changes, and is then replaced. */
  private final AtomicReference<CompletableFuture<Void>> nextWake =
      new AtomicReference<>(new CompletableFuture<>());

  public MembershipLeader(
      MemberContext context,
      Procedures procedures,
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

    this.procedures = procedures;
    this.clock = context.timing();
    this.requestTimeout = context.config().requestTimeout();
  }

  /** The table or the leader has changed. */
  public void wake() {
    nextWake.getAndSet(new CompletableFuture<>()).complete(null);
  }

  /**
   * Makes a change that an application requests.
   *
   * @return the table right after; fails with {@link NotLeaderSignal} if this member is not the
   *     leader or has only just been elected, and with {@link IndeterminateException} if the change
   *     was begun but its result is not known
   */
  public CompletableFuture<MemberTable> change(Request request, Duration timeout) {
    return procedures.serve(timeout, deadline -> executeInTurn(request, deadline));
  }

  /**
   * Makes a change that this leader has planned in its current term, unless another one is in
   * progress.
   *
   * @return see {@link #change(Request, Duration)}
   */
  public CompletableFuture<MemberTable> change(MemberChange change) {
    LeaderTracker.View view = leadership.view();
    return procedures.serve(requestTimeout, deadline -> execute(own(change), view, deadline));
  }

  /**
   * Admits an instance. If an unreachable member had its address, that member is no longer there
   * but may be elsewhere, so it only loses the address and keeps its vote.
   */
  public CompletableFuture<MemberTable> admit(AddLearner add) {
    LeaderTracker.View view = leadership.view();
    return procedures.serve(
        requestTimeout,
        deadline -> {
          for (MemberEntry before : members.table().members()) {
            if (before.address().equals(add.address()) && hasLeftAddress(before.id(), add)) {
              execute(
                  own(new Move(before.id(), MemberAddresses.nowhere(before.id()))), view, deadline);
            }
          }
          return execute(own(add), view, deadline);
        });
  }

  private static Request own(MemberChange change) {
    return new Request(ChangeNumbers.ofLeader(), change);
  }

  /** False if {@code before} responds or {@code add} does not; {@code add} is then rejected. */
  private boolean hasLeftAddress(MemberId before, AddLearner add) {
    CompletableFuture<Optional<MemberReport>> report = prober.poll(before, prober.timeout());
    return isAt(add.id(), add.address(), prober.timeout()) && procedures.await(report).isEmpty();
  }

  private boolean isAt(MemberId id, String address, Duration limit) {
    return procedures.await(prober.lookAt(id, address, limit)).isReachable();
  }

  /**
   * Waits for a change in progress if a leader initiated it, because applications cannot predict
   * those.
   */
  private MemberTable executeInTurn(Request request, Deadline deadline) throws NotLeaderSignal {
    while (true) {
      confirmRejection(request.change(), deadline);
      try {
        return execute(request, leadership.view(), deadline);
      } catch (MembershipChangeInProgressException rejection) {
        Optional<Long> pending = members.table().pending().map(Pending::number);
        if (pending.isPresent() && !ChangeNumbers.isOfLeader(pending.get())) {
          throw rejection;
        }
        pending.ifPresent(number -> awaitSettled(number, deadline));
        if (deadline.isOver()) {
          throw rejection;
        }
      }
    }
  }

  /**
   * A rejection never reaches the log, so it is a read and must be linearizable: a deposed leader
   * would reject from a table that lacks changes which the caller has already made.
   */
  private void confirmRejection(MemberChange change, Deadline deadline) throws NotLeaderSignal {
    try {
      members.table().check(change);
    } catch (StoreException _) {
      if (leadership.view().isLeading()
          && !procedures.succeeds(barrier.await(deadline.left().dividedBy(2)))) {
        throw new NotLeaderSignal();
      }
    }
  }

  private MemberTable execute(Request request, LeaderTracker.View view, Deadline deadline)
      throws NotLeaderSignal {
    MemberTable table = members.table();
    // The cluster gets its ID when this member has bootstrapped or migrated it. Until then the
    // table is empty, or in format 1, which cannot store most changes.
    if (!view.isLeading() || table.clusterId() == 0) {
      throw new NotLeaderSignal();
    }
    long number = request.number();
    if (!table.isPending(number) && table.settled(number).isEmpty()) {
      Duration responseTimeout = responseTimeout(deadline);
      check(table, request.change(), responseTimeout);
      MemberChange change = withIncarnation(request.change(), responseTimeout);
      propose(new Command.BeginMemberChange(number, change), view.term(), deadline);
    }
    return awaitResult(request, deadline);
  }

  /** How long to wait for members, leaving time to report that they did not respond. */
  private Duration responseTimeout(Deadline deadline) {
    Duration half = deadline.left().dividedBy(2);
    return Collections.max(
        List.of(prober.timeout(), Collections.min(List.of(RESPONSE_TIME_MIN, half))));
  }

  /** Throws the reason if {@code change} cannot be begun now. */
  private void check(MemberTable table, MemberChange change, Duration responseTimeout) {
    table.check(change);
    switch (change) {
      case Promote _ -> {
        checkReady(change.member(), responseTimeout);
        Set<MemberId> after = new TreeSet<>(members.voters());
        after.add(change.member());
        checkServing(after, quorumOf(after.size()), responseTimeout);
      }
      case Demote _, Forget _, Remove _, Renew _ -> checkOtherVoters(change, responseTimeout);
      case Bootstrap _, AddLearner _, Hold _, Move _, Relocate _ -> {}
    }
  }

  /**
   * Throws unless the learner has most of the log and is not being sent a snapshot: promoting
   * restarts the replication to it, and the snapshot would have to be sent again.
   */
  private void checkReady(MemberId learner, Duration responseTimeout) {
    long leaderIndex = prober.self().committedIndex();
    Optional<MemberReport> report = procedures.await(prober.poll(learner, responseTimeout));
    long matched = report.map(MemberReport::appliedIndex).orElse(0L);
    if (!isReady(matched, leaderIndex) || replication.isSendingSnapshot(learner)) {
      throw new LearnerNotReadyException(learner, matched, leaderIndex);
    }
  }

  /** Whether a learner with {@code applied} entries of the log has most of it. */
  public static boolean isReady(long applied, long leaderIndex) {
    return applied > 0 && applied >= leaderIndex * READY_PERCENT / 100;
  }

  /**
   * Throws if {@code change} takes a vote, and too few of the other voters respond. For a
   * readmission they must be a quorum of the current voters. Otherwise it would stay in the log
   * until the member's old directory returns, and then remove the very vote that has restored the
   * quorum.
   */
  private void checkOtherVoters(MemberChange change, Duration responseTimeout) {
    Set<MemberId> others = new TreeSet<>(members.voters());
    if (others.remove(change.member())) {
      int voters = change instanceof Renew ? others.size() + 1 : others.size();
      checkServing(others, quorumOf(voters), responseTimeout);
    }
  }

  private static int quorumOf(int voters) {
    return voters / 2 + 1;
  }

  private void checkServing(Set<MemberId> voters, int quorum, Duration responseTimeout) {
    Set<MemberId> responding =
        procedures.await(prober.serving(List.copyOf(voters), quorum, responseTimeout));
    if (responding.size() < quorum) {
      Set<MemberId> silent = new HashSet<>(voters);
      silent.removeAll(responding);
      throw new QuorumAtRiskException(quorum, responding, silent);
    }
  }

  /** Queries a new member's incarnation. A member that is not running yet is renewed later. */
  private MemberChange withIncarnation(MemberChange change, Duration responseTimeout) {
    if (!(change instanceof AddLearner add)) {
      return change;
    }
    if (!isAt(add.id(), add.address(), responseTimeout)) {
      checkNotElsewhere(add);
    }
    OptionalInt incarnation = prober.known().get(add.id()).incarnation();
    assumed.compute(add.id(), (_, _) -> incarnation.isPresent() ? null : leadership.view().term());
    return new AddLearner(add.id(), add.address(), incarnation.orElse(Incarnation.FIRST));
  }

  /** Drops the assumptions that are confirmed, corrected, or of an earlier term. */
  public void dropSettledAssumptions() {
    assumed
        .entrySet()
        .removeIf(one ->
            one.getValue() != leadership.view().term()
                || members.incarnation(one.getKey()).number() != Incarnation.FIRST
                || prober.known().get(one.getKey()).incarnation().orElse(0) == Incarnation.FIRST);
  }

  /**
   * Whether the table has a placeholder for the incarnation of {@code id}: this leader has added it
   * before it was running, and has never seen that incarnation. Any thread.
   */
  public boolean isAssumed(MemberId id) {
    return Objects.equals(assumed.get(id), leadership.view().term())
        && members
            .table()
            .get(id)
            .filter(one -> !one.voter() && one.incarnation() == Incarnation.FIRST)
            .isPresent();
  }

  /**
   * Throws if an instance with that name is waiting at another address. It is not the intended one,
   * but may be a forgotten member that is still running, which would be found there and rejoin.
   */
  private void checkNotElsewhere(AddLearner add) {
    Optional<String> other =
        prober.known().table().newcomers(members.table()).stream()
            .filter(one -> one.member().equals(add.id()) && !one.address().equals(add.address()))
            .map(MemberSettings::address)
            .findFirst();
    if (other.isPresent() && isAt(add.id(), other.get(), prober.timeout())) {
      throw new MemberExistsException(new Member(add.id(), other.get(), false));
    }
  }

  private void propose(Command command, long term, Deadline deadline) {
    Outcome outcome = procedures.await(proposer.proposeInTerm(command, term, deadline.left()));
    if (outcome instanceof Outcome.Rejected rejected) {
      throw rejected.reason();
    }
  }

  private MemberTable awaitResult(Request request, Deadline deadline) {
    MemberTable table = awaitSettled(request.number(), deadline);
    Optional<MemberTable.Settled> settled = table.settled(request.number());
    if (settled.isEmpty()) {
      throw new IndeterminateException(
          deadline.isOver()
              ? "the membership change did not finish in time"
              : "leadership was lost before the change was finished");
    }
    if (!settled.get().done()) {
      throw takenBack(request.change().member());
    }
    if (request.change() instanceof Promote promote) {
      awaitKnowsOfVote(promote.id(), clock.deadline(deadline.left().dividedBy(2)));
    }
    return table;
  }

  /**
   * Returns the table once the change is settled, the deadline has passed, or this member has lost
   * its leadership. The next leader then completes the change.
   */
  private MemberTable awaitSettled(long number, Deadline deadline) {
    while (true) {
      // In this order, so that no change between two lines is missed.
      CompletableFuture<Void> wake = Objects.requireNonNull(nextWake.get());
      boolean isLeading = leadership.view().isLeading();
      MemberTable table = members.table();
      if (table.settled(number).isPresent() || !isLeading || !procedures.await(wake, deadline)) {
        return table;
      }
    }
  }

  /** The only change that is ever undone is a promotion, whose learner was too slow. */
  private StoreException takenBack(MemberId learner) {
    long applied =
        prober.known().get(learner).lastReport().map(MemberReport::appliedIndex).orElse(0L);
    return new LearnerNotReadyException(learner, applied, prober.self().committedIndex());
  }

  /** So that a promoted member accepts requests when the caller gets the response. */
  private void awaitKnowsOfVote(MemberId id, Deadline deadline) {
    while (reportsAsLearner(id) && !deadline.isOver()) {
      procedures.sleep(PROMOTION_POLL);
    }
  }

  private boolean reportsAsLearner(MemberId id) {
    CompletableFuture<Optional<MemberReport>> poll = prober.poll(id, prober.timeout());
    // The promotion is committed, so a failure here must not fail the request.
    return procedures.succeeds(poll)
        && poll.join().filter(report -> report.role() == Role.LEARNER).isPresent();
  }
}
