package io.replistore.raft.internal.io.jraft.election;

import io.replistore.raft.internal.common.leaderlease.VoteGuard;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.VoteStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.State;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.Optional;
import java.util.function.Supplier;

/** The part of the Raft node that decides when a member starts or supports an election. */
public abstract class VotingNode extends NodeImpl {
  private final Optional<VoteGuard> guard;
  private final FitnessReports fitness;

  protected VotingNode(
      String group, PeerId self, Optional<VoteGuard> guard, FitnessReports fitness) {
    super(group, self);
    this.guard = guard;
    this.fitness = fitness;
  }

  public FitnessReports fitness() {
    return fitness;
  }

  /** The term in which this node leads, also during a transfer; 0 otherwise. Never blocks. */
  public long leadingTerm() {
    long term = currentTerm();
    State state = getNodeState();
    boolean leads = state == State.STATE_LEADER || state == State.STATE_TRANSFERRING;
    return leads && term == currentTerm() ? term : 0;
  }

  /** Never blocks, so the term may be outdated unless the caller holds the node's lock. */
  public long currentTerm() {
    return termWithoutLock();
  }

  public boolean hasLogFailed() {
    return logManager() != null && logManager().hasError();
  }

  @Override
  public Message handleRequestVoteRequest(RequestVoteRequest request) {
    return unlessLogFails(() ->
        guard.isPresent()
            ? guard.get().vote(() -> vote(request), () -> rejection(request))
            : vote(request));
  }

  /**
   * A leader never grants a pre-vote; it steps down by itself when it loses its quorum. jraft
   * grants one as soon as one member has been silent for an election timeout, so that member alone
   * could depose the leader.
   *
   * <p>A member that has just voted grants none either, so that its vote reaches the candidate
   * before the next term can begin. A new term therefore needs a majority that is done with the
   * current one, however slow the disks are.
   */
  @Override
  public Message handlePreVoteRequest(RequestVoteRequest request) {
    PeerId candidate = new PeerId();
    if (candidate.parse(request.getServerId())) {
      fitness.onPreVoteRequest(PeerIds.memberAt(candidate));
    }
    if (isLeader(false)) {
      return rejection(request);
    }
    Message reply = unlessLogFails(() -> preVote(request));
    // Checked last, because the request may have waited while this member saved its vote.
    return hasJustVoted() ? rejection(request) : reply;
  }

  /**
   * jraft rejects a candidate that is not a voter in this node's configuration. If the candidate's
   * log is newer, that configuration may be outdated, and only a leader could update it.
   */
  private Message preVote(RequestVoteRequest request) {
    Message reply = super.handlePreVoteRequest(request);
    return reply instanceof RequestVoteResponse response
            && !response.getGranted()
            && !response.hasErrorResponse()
            && request.getTerm() >= response.getTerm()
            && getLeaderId() == null
            && isBehind(request)
        ? response.toBuilder().setGranted(true).build()
        : reply;
  }

  /** False for an empty log: a node that never received an entry has not become a voter. */
  private boolean isBehind(RequestVoteRequest candidate) {
    LogId own = logManager().getLastLogId(false);
    return own.getIndex() > 0 && lastLogId(candidate).compareTo(own) > 0;
  }

  private static LogId lastLogId(RequestVoteRequest candidate) {
    return new LogId(candidate.getLastLogIndex(), candidate.getLastLogTerm());
  }

  /**
   * The response of {@code vote}, which waits for log writes, or an error if they fail meanwhile.
   * In that case the member is being stopped.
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
    if (metaStorage() instanceof VoteStorage votes) {
      votes.beforeVote(request.getTerm(), () -> choice(request));
    }
    return super.handleRequestVoteRequest(request);
  }

  /** The node's vote in a new term: the candidate, if its log is sufficiently up to date. */
  private PeerId choice(RequestVoteRequest request) {
    PeerId candidate = new PeerId();
    return lastLogId(request).compareTo(logManager().getLastLogId(false)) >= 0
            && candidate.parse(request.getServerId())
        ? candidate
        : PeerId.emptyPeer();
  }

  /**
   * Rejects a vote with a lower term than the candidate's, as if this member had not seen that
   * term.
   */
  private static Message rejection(RequestVoteRequest request) {
    return RequestVoteResponse.newBuilder()
        .setTerm(Math.max(0, request.getTerm() - 1))
        .setGranted(false)
        .build();
  }

  /**
   * Guarded like a vote, because the response that completes a majority makes this member vote for
   * itself.
   */
  @Override
  public void handlePreVoteResponse(PeerId peer, long term, RequestVoteResponse response) {
    if (response.getGranted() && getLeaderId() != null) {
      // The leader was cleared when the pre-vote began, so it has contacted this node since.
      return;
    }
    if (response.getGranted() && fitness.leavesTheElectionToOthers()) {
      return;
    }
    if (guard.isEmpty()) {
      super.handlePreVoteResponse(peer, term, response);
      return;
    }
    guard
        .get()
        .vote(
            () -> {
              super.handlePreVoteResponse(peer, term, response);
              return true;
            },
            () -> false);
  }
}
