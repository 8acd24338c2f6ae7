package io.replistore.raft.internal.io.jraft.read;

import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.replistore.raft.shaded.protobuf.Message;
import io.replistore.raft.shaded.protobuf.UnknownFieldSet;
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
  /** An unknown protobuf field, which older releases ignore. {@code HistoryGuard} uses 1001. */
  private static final int TERM = 1_002;

  private static final long NO_TERM = 0;
  private static final int VOTERS_MAX = 3;

  private PairRead() {}

  /** Adds its sender's {@code term}, which must have been read after the read began. */
  static ReadIndexRequest request(ReadIndexRequest plain, long term) {
    return plain.toBuilder().setUnknownFields(fieldOf(term)).build();
  }

  /**
   * Whether {@code request} confirms {@code leader}, a voter, in {@code term}.
   *
   * @param configuration the newest in the leader's log
   */
  static boolean confirms(
      ReadIndexRequest request, PeerId leader, long term, ConfigurationEntry configuration) {
    if (termIn(request) != term || !configuration.isStable()) {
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
    ReadIndexResponse.Builder response =
        ReadIndexResponse.newBuilder().setSuccess(true).setIndex(readIndex);
    if (readIndex <= commit.index()) {
      response.setUnknownFields(fieldOf(commit.term()));
    }
    return response.build();
  }

  /** Empty if the leader has sent heartbeats instead, or has not committed the read index. */
  static Optional<CommitPoint> commitIn(ReadIndexResponse response) {
    long term = termIn(response);
    return term == NO_TERM
        ? Optional.empty()
        : Optional.of(new CommitPoint(response.getIndex(), term));
  }

  private static UnknownFieldSet fieldOf(long term) {
    return UnknownFieldSet.newBuilder()
        .addField(TERM, UnknownFieldSet.Field.newBuilder().addVarint(term).build())
        .build();
  }

  private static long termIn(Message message) {
    List<Long> terms = message.getUnknownFields().getField(TERM).getVarintList();
    return terms.isEmpty() ? NO_TERM : terms.getFirst();
  }
}
