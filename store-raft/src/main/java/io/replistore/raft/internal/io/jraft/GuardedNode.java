package io.replistore.raft.internal.io.jraft;

import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import io.replistore.raft.internal.common.leaderlease.VoteGuard;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.State;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcUtils;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.protobuf.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A jraft node with stricter rules for appends, transfers and linearizable reads. */
public final class GuardedNode extends VotingNode {
  /** Much longer than a healthy node holds its lock. */
  private static final long BUSY_MILLIS_MAX = 500;

  private final Optional<VoteGuard> guard;
  private final ReceivedEntries received =
      new ReceivedEntries(
          index -> logManager().getTerm(index),
          this::committedIndex,
          index -> ballotBox().setLastCommittedIndex(index));
  private final AppendBackpressure backpressure =
      new AppendBackpressure(this::logManager, this::evictEntriesIfNothingToApply);
  private final Promises promises = new Promises();
  private final HeldPromise heldPromise;
  private final LeaderLease lease;
  private final ThreadFailures failures = ThreadFailures.current();
  private final AdaptiveElectionTimeout electionTimeout;
  private final Object adjusting = new Object();

  private volatile boolean isVoter = true;
  private volatile Runnable onSnapshotInstalled = () -> {};
  private volatile Optional<HistoryGuard> history = Optional.empty();
  private volatile Supplier<Future<?>> snapshotRefresh = super::refreshSnapshot;

  /**
   * The node does nothing until {@link JRaftNode#start} has run.
   *
   * @param guard enforces leader lease promises; empty if no leader relies on them
   * @param lease ends when leadership is transferred
   * @param electionTimeout determines how long to wait for other members
   */
  public GuardedNode(
      String group,
      PeerId self,
      Optional<VoteGuard> guard,
      LeaderLease lease,
      AdaptiveElectionTimeout electionTimeout) {
    super(group, self, guard, new FitnessReports(electionTimeout));
    this.guard = guard;
    this.lease = lease;
    this.electionTimeout = electionTimeout;
    this.heldPromise = new HeldPromise(electionTimeout::now, electionTimeout::heartbeatInterval);

    // The thread that detects the change must not block on the node's lock.
    electionTimeout.whenChanged(() -> {
      var _ = RpcUtils.runInThread(this::adjustTimeouts);
    });
  }

  /** Where this node's threads report their errors. */
  ThreadFailures failures() {
    return failures;
  }

  Duration heartbeatInterval() {
    return electionTimeout.heartbeatInterval();
  }

  /** The gaps between a learner's heartbeats say nothing about round trips. */
  void setVoter(boolean isVoter) {
    this.isVoter = isVoter;
  }

  /**
   * jraft starts no election timer on a node that starts as a learner, not even after a promotion.
   * That node may be the only member that can win an election from the moment its log has the
   * promotion. The timer starts no election before that.
   */
  void startLearnerElectionTimer() {
    if (!isLeader(false) && logManager().getLastLogIndex() > 0) {
      electionTimer().start();
    }
  }

  @Override
  protected long learnerTimeoutMs() {
    return getOptions().getElectionTimeoutMs() + Heartbeats.learnerMillis(heartbeatInterval());
  }

  /** Applies the current value of {@link #electionTimeout}. */
  private void adjustTimeouts() {
    // Serialized, so that the latest value is applied last.
    synchronized (adjusting) {
      Duration timeout = electionTimeout.timeout();
      getRaftOptions().setMaxElectionDelayMs(JRaftOptions.electionSpreadMillis(timeout));
      getRaftOptions().setElectionHeartbeatFactor(electionTimeout.heartbeats());
      resetElectionTimeoutMs((int) timeout.toMillis());
      if (voteTimer() != null) {
        voteTimer().reset((int) timeout.toMillis());
      }
    }
  }

  /**
   * Makes this node step down and stop. The apply thread does not wait for that, because stopping
   * adds a task to its own queue, which may be full.
   */
  @Override
  public void onError(RaftException error) {
    if (fsmCaller() != null && fsmCaller().isRunningOnFSMThread()) {
      var _ = RpcUtils.runInThread(() -> stepDown(error));
    } else {
      stepDown(error);
    }
  }

  /** Retries until there is enough memory. */
  private void stepDown(RaftException error) {
    boolean isDone = false;
    while (!isDone) {
      try {
        super.onError(error);
        isDone = true;
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(FailStop.PAUSE_NANOS);
      }
    }
  }

  /** Sets the guard once the log is loaded, before this node participates in Raft. */
  public void guardHistory(HistoryGuard loaded) {
    history = Optional.of(loaded);
  }

  /**
   * Rejects entries while {@code fits} is false for their size. The leader then retries, as with a
   * busy member. {@code take} gets the size of the other entries.
   */
  public void guardSpace(LongPredicate fits, LongConsumer take) {
    backpressure.guardSpace(fits, take);
  }

  /** {@code refresh} starts a snapshot if the last one is outdated, without blocking. */
  public void refreshSnapshotsBy(Supplier<Future<?>> refresh) {
    snapshotRefresh = refresh;
  }

  @Override
  protected Future<?> refreshSnapshot() {
    return snapshotRefresh.get();
  }

  Optional<HistoryGuard> history() {
    return history;
  }

  private static Message diverged(Message response) {
    return RpcFactoryHelper.responseFactory()
        .newResponse(response, RaftError.EINVAL, "The member has a different history.");
  }

  @Override
  public Message handleInstallSnapshot(InstallSnapshotRequest request, RpcRequestClosure done) {
    return history.isPresent() && !history.get().admits(request)
        ? diverged(InstallSnapshotResponse.getDefaultInstance())
        : super.handleInstallSnapshot(request, done);
  }

  @Override
  public @Nullable Message handleAppendEntriesRequest(
      AppendEntriesRequest request, RpcRequestClosure done) {
    if (PromiseTag.isOn(request)) {
      heldPromise.onPromise(new LogId(request.getPrevLogIndex(), request.getTerm()));
      received.commitEarly(heldPromise.use());
      return PromiseTag.UNSENT_RESPONSE;
    }
    if (history.isPresent() && !history.get().admits(request)) {
      return diverged(AppendEntriesResponse.getDefaultInstance());
    }
    if (isVoter && isHeartbeat(request)) {
      electionTimeout.onHeartbeat(request.getTerm());
    }
    if (request.getEntriesCount() > 0) {
      Message rejection = append(request, done);
      if (rejection == null) {
        received.onAccepted(request);
        backpressure.onAccepted();
      } else {
        backpressure.onRejected(request, rejection);
      }
      return rejection;
    }
    if (isHeartbeat(request) && request.getCommittedIndex() == request.getPrevLogIndex()) {
      // A commit notice can overtake its entry, if another thread was still sending that.
      received.expect(new CommitPoint(request.getCommittedIndex(), request.getTerm()));
    }
    Message response = respondWithoutEntries(request, done);
    return !isHeartbeat(request)
            && isConfirmation(response)
            && backpressure.wouldRejectResend(request)
        ? AppendBackpressure.busy()
        : PromiseTag.addTo(fitness().addOwn(response), heldPromise.declineIfStuck());
  }

  /** Returns the rejection, or null if {@code done} gets the response. */
  private @Nullable Message append(AppendEntriesRequest request, RpcRequestClosure done) {
    return backpressure.admit(request)
        ? super.handleAppendEntriesRequest(request, new Acknowledgement(this, request, done))
        : AppendBackpressure.busy();
  }

  private Message respondWithoutEntries(AppendEntriesRequest request, RpcRequestClosure done) {
    // Only heartbeat responses confirm the leader for a read. Responses to entries come later and
    // do not count.
    return guard.isPresent()
        ? guard
            .get()
            .confirm(
                request.getTerm(),
                () -> super.handleAppendEntriesRequest(request, done),
                GuardedNode::isConfirmation)
        : super.handleAppendEntriesRequest(request, done);
  }

  private void evictEntriesIfNothingToApply(LogManagerImpl log) {
    writeLock.lock();
    try {
      NodeProgress progress = NodeProgress.of(this);
      if (progress.appliedIndex() >= progress.committedIndex()) {
        log.evictWrittenEntries();
      }
    } finally {
      writeLock.unlock();
    }
  }

  /** Whether {@code request} has neither entries nor the data field that a probe has. */
  public static boolean isHeartbeat(Object request) {
    return request instanceof AppendEntriesRequest append
        && append.getEntriesCount() == 0
        && !append.hasData();
  }

  /**
   * Runs {@code handling} for a message of {@code term} if the handling cannot block on the disk:
   * no thread is modifying the node (and possibly persisting a vote) or sending entries, and the
   * term is not new (which would have to be persisted). Returns whether the handling ran.
   */
  boolean handleInline(long term, Runnable handling) {
    return guard.isPresent()
        ? guard.get().runBetweenVotes(() -> runIfFree(term, handling))
        : runIfFree(term, handling);
  }

  private boolean runIfFree(long term, Runnable handling) {
    if (term > currentTerm() || isSending() || !readLock.tryLock()) {
      return false;
    }
    readLock.unlock();
    handling.run();
    return true;
  }

  /**
   * Whether entries are being sent to another member. They may be old ones that are read from the
   * disk, and a heartbeat to that member would wait for the read.
   */
  private boolean isSending() {
    for (ThreadId replicator : replicatorIds()) {
      if (replicator.isLocked()) {
        return true;
      }
    }
    return false;
  }

  ReceivedEntries received() {
    return received;
  }

  HeldPromise heldPromise() {
    return heldPromise;
  }

  public Promises promises() {
    return promises;
  }

  /**
   * Called with the node's lock, while this leader appends the entry at {@code index}. A leader
   * that serves reads from its lease promises nothing, because each promise would make those reads
   * wait.
   */
  void promiseWhenSynced(long index) {
    if (guard.isEmpty()) {
      promises.onAppend(
          new LogId(index, currentTerm()),
          EarlyCommit.followers(getServerId(), configuration(), fsmCaller().getLastAppliedIndex()));
    }
  }

  @Override
  protected void onLeaderSynced(long index) {
    promises.onSynced(index, committedIndex());
  }

  /**
   * The newest entry that any member can know to be committed in this leader's term. Everything
   * that the leader answers from its own state must first have applied this index.
   */
  long readIndex() {
    long promised = promises.newestIndex(currentTerm()); // First, because a commit ends a promise.
    return Math.max(promised, committedIndex());
  }

  static boolean isConfirmation(Message reply) {
    return reply instanceof AppendEntriesResponse response && response.getSuccess();
  }

  /**
   * The deciding vote makes this node the leader. If that transition fails halfway, the other
   * members would follow a leader that cannot serve them.
   */
  @Override
  public void handleRequestVoteResponse(PeerId peer, long term, RequestVoteResponse response) {
    try {
      super.handleRequestVoteResponse(peer, term, response);
    } catch (RuntimeException | Error e) {
      FailStop.stop(this, e);
    }
  }

  @Override
  public Status transferLeadershipTo(PeerId peer) {
    lease.beginTransfer();
    try {
      return super.transferLeadershipTo(peer);
    } finally {
      lease.abandonThrough(currentTerm());
    }
  }

  /**
   * Asks {@code peer} to start an election, whatever its log. Its new term deposes this leader.
   * Needs neither the node's lock nor its apply thread.
   */
  void startElectionAt(PeerId peer) {
    lease.beginTransfer();
    try {
      boolean _ = replicatorGroup().transferLeadershipTo(peer, 0);
    } finally {
      lease.abandonThrough(currentTerm());
    }
  }

  /** Whether the node's lock is free soon. Its holder may be waiting for a stalled disk. */
  boolean canLock() {
    try {
      if (writeLock.tryLock(BUSY_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
        writeLock.unlock();
        return true;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  /** The term in which this node leads, also during a transfer; 0 otherwise. Never blocks. */
  public long leadingTerm() {
    long term = currentTerm();
    State state = getNodeState();
    boolean leads = state == State.STATE_LEADER || state == State.STATE_TRANSFERRING;
    return leads && term == currentTerm() ? term : 0;
  }

  /**
   * Requests a read index for this member. A request that is only relayed keeps its sender's term.
   */
  void requestReadIndex(ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
    readLock.lock();
    try {
      handleReadIndexRequest(
          isLeader(false) ? request : PairRead.request(request, currentTerm()), done);
    } finally {
      readLock.unlock();
    }
  }

  /**
   * Rejects reads while this node is the leader but no longer a voter: jraft still counts this node
   * toward the quorum, while the others may already have elected a new leader.
   */
  @Override
  public void handleReadIndexRequest(
      ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
    readLock.lock();
    try {
      if (isLeader(false) && !listPeers().contains(getServerId())) {
        done.run(new Status(RaftError.EPERM, "The leader is no longer a voter."));
      } else if (isConfirmedBy(request)) {
        done.setResponse(
            PairRead.response(readIndex(), new CommitPoint(committedIndex(), currentTerm())));
        done.run(Status.OK());
      } else {
        readUnlessTooEarly(request, done);
      }
    } finally {
      readLock.unlock();
    }
  }

  private boolean isConfirmedBy(ReadIndexRequest request) {
    return isLeader(false)
        && PairRead.confirms(request, getServerId(), currentTerm(), configuration())
        && !isTooEarly(committedIndex());
  }

  private long committedIndex() {
    return ballotBox().getLastCommittedIndex();
  }

  /**
   * Rejects reads until the leader has committed an entry of its term. jraft skips this check in a
   * single-member cluster, where a read could then miss acknowledged writes.
   */
  private void readUnlessTooEarly(
      ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
    long index = isLeader(false) ? readIndex() : 0;
    super.handleReadIndexRequest(
        request,
        new RpcResponseClosureAdapter<>() {
          @Override
          public void run(Status status) {
            ReadIndexResponse response = getResponse();
            if (response != null && response.getSuccess() && isTooEarly(response.getIndex())) {
              done.run(new Status(RaftError.EAGAIN, "No entry of this term is committed."));
              return;
            }
            if (response != null) {
              done.setResponse(
                  response.getIndex() < index
                      ? response.toBuilder().setIndex(index).build()
                      : response);
            }
            done.run(status);
          }
        });
  }

  /** Calls {@code listener}, on the apply thread, whenever a leader's snapshot was loaded. */
  void whenSnapshotInstalled(Runnable listener) {
    onSnapshotInstalled = listener;
  }

  @Override
  public void updateConfigurationAfterInstallingSnapshot() {
    super.updateConfigurationAfterInstallingSnapshot();
    onSnapshotInstalled.run();
  }

  private boolean isTooEarly(long index) {
    return isLeader(false) && logManager().getTerm(index) != currentTerm();
  }

  /** Never blocks, so the term may be outdated unless the caller holds the node's lock. */
  public long currentTerm() {
    return termWithoutLock();
  }
}
