package io.replistore.raft.internal.jraft;

import io.replistore.raft.internal.read.LeaderLease;
import io.replistore.raft.internal.read.VoteGuard;
import io.replistore.raft.shaded.alipay.sofa.jraft.FSMCaller;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcUtils;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RepeatedTimer;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.protobuf.Message;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** A node of the Raft implementation with stricter rules for votes and linearizable reads. */
public final class GuardedNode extends NodeImpl {
  private final Optional<VoteGuard> guard;
  private final LeaderLease lease;
  private final AdaptiveElectionTimeout electionTimeout;
  private final Object adjusting = new Object();
  private volatile Runnable onSnapshotInstalled = () -> {};

  /**
   * Makes it.
   *
   * @param guard keeps promises to leaders; empty if no leader relies on them
   * @param lease ends when leadership is handed over
   * @param electionTimeout says how long to wait for other members
   */
  public GuardedNode(
      String group,
      PeerId self,
      Optional<VoteGuard> guard,
      LeaderLease lease,
      AdaptiveElectionTimeout electionTimeout) {
    super(group, self);
    this.guard = guard;
    this.lease = lease;
    this.electionTimeout = electionTimeout;
    // Who notices it must not wait for the lock of the node.
    electionTimeout.whenChanged(
        () -> {
          Future<?> unused = RpcUtils.runInThread(this::adjustTimeouts);
        });
  }

  /** Waits for other members as long as {@link #electionTimeout} says by now. */
  private void adjustTimeouts() {
    // One at a time, so that the last change is also the last to arrive here.
    synchronized (adjusting) {
      Duration timeout = electionTimeout.timeout();
      getRaftOptions().setMaxElectionDelayMs(JRaftOptions.electionSpreadMillis(timeout));
      getRaftOptions().setElectionHeartbeatFactor(electionTimeout.heartbeats());
      resetElectionTimeoutMs((int) timeout.toMillis());
      if (Internals.read(this, "voteTimer") instanceof RepeatedTimer timer) {
        timer.reset((int) timeout.toMillis());
      }
    }
  }

  /**
   * Has this node give way. The apply thread does not wait for that: it is the one that then gets a
   * task, and may have no room for it before it goes on.
   */
  @Override
  public void onError(RaftException error) {
    if (Internals.read(this, "fsmCaller") instanceof FSMCaller applier
        && applier.isRunningOnFSMThread()) {
      Future<?> unused = RpcUtils.runInThread(() -> giveWay(error));
    } else {
      giveWay(error);
    }
  }

  /** Tries again until there is enough memory for it. */
  private void giveWay(RaftException error) {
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

  @Override
  public Message handleAppendEntriesRequest(AppendEntriesRequest request, RpcRequestClosure done) {
    if (isHeartbeat(request)) {
      electionTimeout.onHeartbeat(request.getTerm());
    }
    if (request.getEntriesCount() > 0) {
      evictEntriesIfStuck();
      return super.handleAppendEntriesRequest(request, new Acknowledgement(done));
    }
    // Only the answer to a heartbeat confirms the leader for a read. Answers to entries come later,
    // and do not count for that.
    return guard.isPresent()
        ? guard
            .get()
            .confirm(
                request.getTerm(),
                () -> super.handleAppendEntriesRequest(request, done),
                GuardedNode::isConfirmation)
        : super.handleAppendEntriesRequest(request, done);
  }

  /**
   * A follower rejects appends while its unapplied entries exceed their memory limit. That is
   * backpressure as long as it has committed entries to apply. Otherwise only another append can
   * commit or truncate them, so they make way for it and are read from disk when needed.
   */
  private void evictEntriesIfStuck() {
    if (Internals.read(this, "logManager") instanceof LogManagerImpl log
        && !log.hasAvailableCapacityToAppendEntries(1)) {
      writeLock.lock();
      try {
        NodeParts parts = NodeParts.of(this);
        if (parts.appliedIndex() >= parts.committedIndex()) {
          log.evictWrittenEntries();
        }
      } finally {
        writeLock.unlock();
      }
    }
  }

  /**
   * Passes on the answer to entries. If they have come before, the Raft implementation gives it
   * when the log has been written up to there, and acknowledges them even if that has failed.
   */
  private final class Acknowledgement extends RpcRequestClosure {
    private final RpcRequestClosure done;

    Acknowledgement(RpcRequestClosure done) {
      super(done.getRpcCtx());
      this.done = done;
    }

    @Override
    public void sendResponse(Message answer) {
      if (isConfirmation(answer) && hasLogFailed()) {
        done.run(new Status(RaftError.EIO, "The log cannot be written."));
      } else {
        done.sendResponse(answer);
      }
    }
  }

  private boolean hasLogFailed() {
    return Boolean.TRUE.equals(Internals.read(Internals.read(this, "logManager"), "hasError"));
  }

  /** Whether {@code request} has neither entries nor, as a probe has, the place for them. */
  public static boolean isHeartbeat(Object request) {
    return request instanceof AppendEntriesRequest append
        && append.getEntriesCount() == 0
        && !append.hasData();
  }

  /**
   * Runs {@code handling} of a message of {@code term} if that does not have to wait for the disk:
   * nobody is changing the node, who might be writing down a vote, or sending entries, and the term
   * is not a new one, which would have to be written down itself. Returns whether it was run.
   */
  boolean handleAtOnce(long term, Runnable handling) {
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
   * disk, and a heartbeat to that member would wait for it.
   */
  private boolean isSending() {
    return replicators().stream().anyMatch(ThreadId::isLocked);
  }

  /** One for each member that this one leads. */
  @SuppressWarnings("unchecked")
  Collection<ThreadId> replicators() {
    Object replicators = Internals.read(Internals.read(this, "replicatorGroup"), "replicatorMap");
    return replicators == null ? List.of() : ((Map<PeerId, ThreadId>) replicators).values();
  }

  private static boolean isConfirmation(Message answer) {
    return answer instanceof AppendEntriesResponse response && response.getSuccess();
  }

  @Override
  public Message handleRequestVoteRequest(RequestVoteRequest request) {
    return unlessLogFails(
        () ->
            guard.isPresent()
                ? guard.get().vote(() -> vote(request), () -> refusal(request))
                : vote(request));
  }

  /**
   * A leader helps to elect no other: it gives up by itself when it does not reach a majority. The
   * Raft implementation has it agree as soon as one member has been silent for an election timeout,
   * so that this one alone could depose it.
   */
  @Override
  public Message handlePreVoteRequest(RequestVoteRequest request) {
    return isLeader(false)
        ? refusal(request)
        : unlessLogFails(() -> super.handlePreVoteRequest(request));
  }

  /**
   * The answer of {@code vote}, which waits until the log is written, or an error if that fails
   * meanwhile. The member is being stopped then.
   */
  private Message unlessLogFails(Supplier<Message> vote) {
    try {
      return vote.get();
    } catch (IllegalStateException e) {
      if (!hasLogFailed()) {
        throw e;
      }
      return RpcFactoryHelper.responseFactory()
          .newResponse(
              RequestVoteResponse.getDefaultInstance(),
              RaftError.EIO,
              "The log cannot be written.");
    }
  }

  private Message vote(RequestVoteRequest request) {
    if (Internals.read(this, "metaStorage") instanceof VoteStorage votes) {
      votes.beforeVote(request.getTerm(), () -> choice(request));
    }
    return super.handleRequestVoteRequest(request);
  }

  /** Whom the node is going to vote for in a new term: the candidate, if its log is long enough. */
  private PeerId choice(RequestVoteRequest request) {
    PeerId candidate = new PeerId();
    LogId last = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
    return Internals.read(this, "logManager") instanceof LogManager log
            && last.compareTo(log.getLastLogId(false)) >= 0
            && candidate.parse(request.getServerId())
        ? candidate
        : PeerId.emptyPeer();
  }

  /**
   * Refuses a vote with a lower term than the candidate's, as if this member had not heard of its
   * term.
   */
  private static Message refusal(RequestVoteRequest request) {
    return RequestVoteResponse.newBuilder()
        .setTerm(Math.max(0, request.getTerm() - 1))
        .setGranted(false)
        .build();
  }

  /**
   * Is guarded like a vote, because the answer that completes a majority makes this member vote for
   * itself.
   */
  @Override
  public void handlePreVoteResponse(PeerId peer, long term, RequestVoteResponse response) {
    if (response.getGranted() && getLeaderId() != null) {
      // The leader was forgotten when the pre-vote began, so it has been heard since.
      return;
    }
    if (guard.isEmpty()) {
      super.handlePreVoteResponse(peer, term, response);
      return;
    }
    boolean unused =
        guard
            .get()
            .vote(
                () -> {
                  super.handlePreVoteResponse(peer, term, response);
                  return true;
                },
                () -> false);
  }

  /**
   * The last vote that is missing makes this node lead. If that ends halfway, the others would
   * follow it, though it can do nothing for them.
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
    lease.beginHandover();
    try {
      return super.transferLeadershipTo(peer);
    } finally {
      lease.giveUpThrough(currentTerm());
    }
  }

  /**
   * Refuses reads while this node leads but has lost its vote: the Raft implementation still counts
   * it for the quorum, while the others may already have elected another leader without it.
   */
  @Override
  public void handleReadIndexRequest(
      ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
    readLock.lock();
    try {
      if (isLeader(false) && !listPeers().contains(getServerId())) {
        done.run(new Status(RaftError.EPERM, "The leader has lost its vote."));
      } else {
        readUnlessTooEarly(request, done);
      }
    } finally {
      readLock.unlock();
    }
  }

  /**
   * Refuses reads before the leader has committed an entry of its term. The Raft implementation
   * does not check this for the only member of a cluster, which could then answer without changes
   * that were already acknowledged.
   */
  private void readUnlessTooEarly(
      ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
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
              done.setResponse(response);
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
    return isLeader(false)
        && Internals.read(this, "logManager") instanceof LogManager log
        && log.getTerm(index) != currentTerm();
  }

  public long currentTerm() {
    return Internals.read(this, "currTerm") instanceof Long term ? term : Long.MAX_VALUE;
  }
}
