package io.replistore.raft.internal.io.jraft.read;

import io.replistore.raft.internal.common.leaderlease.VoteGuard;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.io.jraft.commit.CommittingNode;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import java.util.Optional;

/** The part of the Raft node that requests and serves read indexes. */
public abstract class ReadingNode extends CommittingNode {
  private volatile Runnable onSnapshotInstalled = () -> {};

  protected ReadingNode(
      String group,
      PeerId self,
      Optional<VoteGuard> guard,
      AdaptiveElectionTimeout electionTimeout) {
    super(group, self, guard, electionTimeout);
  }

  /**
   * The newest entry that any member can know to be committed in this leader's term. Everything
   * that the leader answers from its own state must first have applied this index.
   */
  public long readIndex() {
    long promised =
        promises().newestIndex(currentTerm()); // First, because a commit ends a promise.
    return Math.max(promised, committedIndex());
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

  private boolean isTooEarly(long index) {
    return isLeader(false) && logManager().getTerm(index) != currentTerm();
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
}
