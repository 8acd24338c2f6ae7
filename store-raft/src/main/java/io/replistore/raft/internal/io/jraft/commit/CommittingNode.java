package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.raft.internal.common.leaderlease.VoteGuard;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.election.FitnessReports;
import io.replistore.raft.internal.io.jraft.election.VotingNode;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The part of the Raft node that admits appends, and commits entries earlier than jraft would. */
@SuppressWarnings("this-escape") // Its parts call the node only once the node has started.
public abstract class CommittingNode extends VotingNode {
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
  private final AdaptiveElectionTimeout electionTimeout;

  private volatile boolean isVoter = true;
  private volatile Optional<HistoryGuard> history = Optional.empty();

  protected CommittingNode(
      String group,
      PeerId self,
      Optional<VoteGuard> guard,
      AdaptiveElectionTimeout electionTimeout) {
    super(group, self, guard, new FitnessReports(electionTimeout));
    this.guard = guard;
    this.electionTimeout = electionTimeout;
    this.heldPromise = new HeldPromise(electionTimeout::now);
  }

  /** The gaps between a learner's heartbeats say nothing about round trips. */
  public void setVoter(boolean isVoter) {
    this.isVoter = isVoter;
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

  public Optional<HistoryGuard> history() {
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
    if (!(response instanceof AppendEntriesResponse)) {
      return response; // The error of a node that has stopped.
    }
    return !isHeartbeat(request)
            && isConfirmation(response)
            && backpressure.wouldRejectResend(request)
        ? AppendBackpressure.busy()
        : withPromiseTag(fitness().addOwn(response));
  }

  /** A response without the tag ends this follower's offer to take promises. */
  private Message withPromiseTag(Message response) {
    HeldPromise.Declined declined = heldPromise.declineIfStuck();
    return declined == null && heldPromise.isSlow()
        ? response
        : PromiseTag.addTo(response, declined);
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
                CommittingNode::isConfirmation)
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
  public boolean handleInline(long term, Runnable handling) {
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

  public ReceivedEntries received() {
    return received;
  }

  public HeldPromise heldPromise() {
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
  public void promiseWhenSynced(long index) {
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

  static boolean isConfirmation(Message reply) {
    return reply instanceof AppendEntriesResponse response && response.getSuccess();
  }

  protected long committedIndex() {
    return ballotBox().getLastCommittedIndex();
  }
}
