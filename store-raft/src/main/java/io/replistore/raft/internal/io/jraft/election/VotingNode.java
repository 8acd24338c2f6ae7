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

/** The part of the Raft node that applies the {@link ElectionRules}. */
@SuppressWarnings("this-escape") // Its facts are read only once the node has started.
public abstract class VotingNode extends NodeImpl {
  private final Optional<VoteGuard> guard;
  private final FitnessReports fitness;
  private final Facts self = new Facts();

  protected VotingNode(String group, PeerId id, Optional<VoteGuard> guard, FitnessReports fitness) {
    super(group, id);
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
    return unlessLogFails(() -> unlessPromised(() -> vote(request), () -> rejection(request)));
  }

  private <T> T unlessPromised(Supplier<T> vote, Supplier<T> rejection) {
    return guard.isPresent() ? guard.get().vote(vote, rejection) : vote.get();
  }

  @Override
  public Message handlePreVoteRequest(RequestVoteRequest request) {
    candidateOf(request).map(PeerIds::memberAt).ifPresent(fitness::onPreVoteRequest);
    if (!ElectionRules.considersPreVote(self)) {
      return rejection(request);
    }
    Message reply = unlessLogFails(() -> super.handlePreVoteRequest(request));
    return switch (ElectionRules.onPreVote(
        self, lastLogId(request), isRejectedInTerm(request, reply))) {
      case REJECT -> rejection(request);
      case GRANT -> ((RequestVoteResponse) reply).toBuilder().setGranted(true).build();
      case AS_RAFT -> reply;
    };
  }

  private static boolean isRejectedInTerm(RequestVoteRequest request, Message reply) {
    return reply instanceof RequestVoteResponse response
        && !response.getGranted()
        && !response.hasErrorResponse()
        && request.getTerm() >= response.getTerm();
  }

  private static Optional<PeerId> candidateOf(RequestVoteRequest request) {
    PeerId candidate = new PeerId();
    return candidate.parse(request.getServerId()) ? Optional.of(candidate) : Optional.empty();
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
      votes.beforeVote(
          request.getTerm(),
          () ->
              candidateOf(request)
                  .filter(_ -> ElectionRules.winsVote(self, lastLogId(request)))
                  .orElseGet(PeerId::emptyPeer));
    }
    return super.handleRequestVoteRequest(request);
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
    if (response.getGranted() && !ElectionRules.mayCampaign(self)) {
      return;
    }
    boolean _ =
        unlessPromised(
            () -> {
              super.handlePreVoteResponse(peer, term, response);
              return true;
            },
            () -> false);
  }

  private final class Facts implements ElectionRules.Voter {
    @Override
    public boolean leads() {
      return isLeader(false);
    }

    @Override
    public boolean knowsLeader() {
      return getLeaderId() != null;
    }

    @Override
    public boolean hasJustVoted() {
      return VotingNode.this.hasJustVoted();
    }

    @Override
    public LogId lastEntry() {
      return logManager().getLastLogId(false);
    }

    @Override
    public long delayNanos() {
      return fitness.ownNanos();
    }

    @Override
    public long heartbeatsOverdue() {
      return fitness.heartbeatsOverdue();
    }
  }
}
