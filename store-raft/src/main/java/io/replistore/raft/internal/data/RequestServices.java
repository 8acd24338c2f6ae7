package io.replistore.raft.internal.data;

import io.replistore.api.error.LearnerException;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.request.ReadYourWrites;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import io.replistore.raft.internal.common.leaderlease.VoteGuard;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.data.leader.LeaderRequests;
import io.replistore.raft.internal.data.leader.LeaseLeader;
import io.replistore.raft.internal.data.leader.LessorLifecycle;
import io.replistore.raft.internal.data.propose.RaftProposer;
import io.replistore.raft.internal.data.read.CommitAnnouncer;
import io.replistore.raft.internal.data.read.RaftReadBarrier;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.internal.io.jraft.node.Handover;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.JRaftPort;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The components that execute application requests: writes, linearizable reads and lease requests.
 * They all need the Raft node, which is connected once it has started.
 *
 * <p>The engine's requests are rejected until this member has been added to the cluster.
 */
public final class RequestServices implements Proposer, ReadBarrier, LeaseAuthority {
  private final Members members;
  private final LeaderTracker leadership;
  private final JRaftPort port;
  private final RaftProposer proposer;
  private final LeaderLease readLease;
  private final RaftReadBarrier barrier;
  private final RaftReadBarrier confirmations;
  private final LeaderRequests leaderRequests;
  private final LeaseLeader leases;
  private final Optional<VoteGuard> guard;
  private final Handover handover;
  private final CommitAnnouncer announcer;
  private final Supplier<AppliedEntry> lastApplied;

  /**
   * Requests wait until a node is connected.
   *
   * @param completer completes the futures of requests
   * @param blocking may block on the Raft node's lock
   */
  public RequestServices(
      MemberContext context,
      LocalState state,
      LessorLifecycle lessor,
      Executor completer,
      Executor blocking) {
    RaftStoreConfig config = context.config();
    leadership = context.leadership();
    MemberClock timing = context.timing();
    members = context.members();
    port =
        new JRaftPort(
            completer,
            blocking,
            MemoryBudget.ofMember(config.memoryBytes()).bytes(Row.UNAPPLIED_LOG));
    proposer =
        new RaftProposer(
            context,
            port,
            lessor.entryClock(),
            state.machine()::appliedIndex,
            new ReadYourWrites(state.self(), state.gate(), timing.ticker()));

    readLease =
        new LeaderLease(
            leadership, port, timing.ticker(), config.electionTimeout(), config.leaderLeaseReads());
    barrier =
        new RaftReadBarrier(leadership, readLease, port, timing, config.limits().waitingReadsMax());
    confirmations =
        new RaftReadBarrier(
            leadership,
            readLease,
            (view, listener) -> port.confirmLeader(view.term(), listener),
            timing,
            config.limits().waitingReadsMax());
    leaderRequests = new LeaderRequests(context);
    leases =
        new LeaseLeader(
            leadership,
            lessor.authority(state, leadership, timing.retries()::soon),
            barrier,
            confirmations,
            leaderRequests,
            timing.retries()::soon);
    guard =
        config.leaderLeaseReads()
            ? Optional.of(new VoteGuard(timing.ticker(), config.electionTimeout()))
            : Optional.empty();
    handover = new Handover(context, readLease, guard);
    announcer = new CommitAnnouncer(leadership, port, members, timing.ticker());
    lastApplied = () -> AppliedEntry.of(state.store().meta());
  }

  public RaftProposer proposer() {
    return proposer;
  }

  RaftReadBarrier barrier() {
    return barrier;
  }

  public LeaderRequests leaderRequests() {
    return leaderRequests;
  }

  public LeaseLeader leases() {
    return leases;
  }

  public Handover handover() {
    return handover;
  }

  /** What the response to a forwarded write reports as committed; null without a node. */
  public @Nullable CommitPoint commitForResponseTo(String member) {
    CommitPoint commit = port.commitPoint();
    if (commit != null) {
      announcer.onResponse(member, commit);
    }
    return commit;
  }

  private CommitPoint lastApplied() {
    AppliedEntry entry = lastApplied.get();
    return new CommitPoint(entry.index(), entry.term());
  }

  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    return accepts(proposal.timeout()) ? proposer.propose(proposal) : rejected();
  }

  @Override
  public CompletableFuture<Void> await(Duration timeout) {
    return accepts(timeout) ? barrier.await(timeout) : rejected();
  }

  @Override
  public CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout) {
    return accepts(timeout) ? leases.keepAlive(id, timeout) : rejected();
  }

  @Override
  public CompletableFuture<LeaseStatus> timeToLive(LeaseId id, boolean withKeys, Duration timeout) {
    return accepts(timeout) ? leases.timeToLive(id, withKeys, timeout) : rejected();
  }

  private boolean accepts(Duration timeout) {
    leadership.needLeaderWithin(timeout);
    return members.isServing();
  }

  private <T> CompletableFuture<T> rejected() {
    return CompletableFuture.failedFuture(new LearnerException(members.self()));
  }

  /**
   * Creates the Raft node to pass to {@link #connect}.
   *
   * @param electionTimeout determines how long the node waits for other members
   */
  public GuardedNode newNode(AdaptiveElectionTimeout electionTimeout) {
    return new GuardedNode(
        members.cluster(), PeerIds.of(members, members.self()), guard, readLease, electionTimeout);
  }

  /** Routes requests to {@code node} from now on; with null, they wait for another. */
  public void connect(@Nullable JRaftNode node) {
    port.connect(node);
  }

  /** Entries were applied. Apply thread only. */
  public void onApplied() {
    if (!members.isAlone()) {
      announcer.onApplied(lastApplied());
    }
  }

  /** Fails all pending and future requests with {@code cause}. */
  public void fail(StoreException cause) {
    proposer.close(cause);
    barrier.close(cause);
    confirmations.close(cause);
    leaderRequests.close(cause);
  }

  /** Like {@link #fail}, and also disconnects the Raft node. */
  public void close(StoreException cause) {
    fail(cause);
    port.connect(null);
  }
}
