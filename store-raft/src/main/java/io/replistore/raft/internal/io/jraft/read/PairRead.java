package io.replistore.raft.internal.io.jraft.read;

import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import java.util.List;
import java.util.Optional;

/**
 * ReadIndex without heartbeats, where the requesting voter and the leader are a majority.
 *
 * <p>A heartbeat's response proves that a voter was still in the leader's term after the read
 * began. A request with its sender's term proves the same. If that holds for a majority, no later
 * leader had been elected by then, so the commit index covers every write acknowledged before the
 * read. No clock is involved.
 */
final class PairRead {
  private static final long NO_TERM = 0;
  private static final int VOTERS_MAX = 3;

  private PairRead() {}

  /** Adds its sender's {@code term}, which must have been read after the read began. */
  static ReadIndexRequest request(ReadIndexRequest plain, long term) {
    return RaftExtensions.READ_TERM.addTo(plain, term);
  }

  /**
   * Whether {@code request} confirms {@code leader}, a voter, in {@code term}.
   *
   * @param configuration the newest in the leader's log
   */
  static boolean confirms(
      ReadIndexRequest request, PeerId leader, long term, ConfigurationEntry configuration) {
    if (RaftExtensions.READ_TERM.numberIn(request) != term || !configuration.isStable()) {
      return false;
    }
    // A peer ID includes the incarnation, so a member that has lost its disk, and with it the terms
    // in which it voted, is not among the voters.
    String sender = request.getServerId();
    List<PeerId> voters = configuration.getConf().getPeers();
    return voters.size() <= VOTERS_MAX
        && voters.stream()
            .anyMatch(voter -> !voter.equals(leader) && voter.toString().equals(sender));
  }

  /**
   * No heartbeat brings the follower the commit index, so it commits from this response, unless
   * {@code readIndex} is only promised.
   */
  static ReadIndexResponse response(long readIndex, CommitPoint commit) {
    ReadIndexResponse response =
        ReadIndexResponse.newBuilder().setSuccess(true).setIndex(readIndex).build();
    return readIndex <= commit.index()
        ? RaftExtensions.READ_TERM.addTo(response, commit.term())
        : response;
  }

  /** Empty if the leader has sent heartbeats instead, or has not committed the read index. */
  static Optional<CommitPoint> commitIn(ReadIndexResponse response) {
    long term = RaftExtensions.READ_TERM.numberIn(response);
    return term == NO_TERM
        ? Optional.empty()
        : Optional.of(new CommitPoint(response.getIndex(), term));
  }
}
