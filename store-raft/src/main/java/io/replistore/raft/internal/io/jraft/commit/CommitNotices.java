package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.io.jraft.FollowerProgress;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.function.BiPredicate;

/** Sends a leader's commit notices and promises, which are heartbeats that need no response. */
public final class CommitNotices implements Promises.Followers {
  /** One full batch of writes, which takes 100 ms on a link of 10 Mbit/s. */
  private static final long BACKLOG_BYTES = 128 << 10;

  private final CommittingNode node;
  private final Members members;
  private final FollowerProgress followers;
  private final BiPredicate<MemberId, AppendEntriesRequest> notices;

  public CommitNotices(
      CommittingNode node,
      Members members,
      FollowerProgress followers,
      BiPredicate<MemberId, AppendEntriesRequest> notices) {
    this.node = node;
    this.members = members;
    this.followers = followers;
    this.notices = notices;
  }

  /**
   * Sends a heartbeat that names {@code entry} as the previous entry. jraft's own heartbeats name
   * the last acknowledged entry, so a follower that is still syncing could not commit. The notice
   * follows the entry on its connection, and a follower that lacks the entry ignores the notice.
   */
  public void announceCommit(MemberId to, CommitPoint entry) {
    PeerId peer = PeerIds.of(members, to);
    boolean hasCommitted =
        followers.acknowledgedIndex(peer) >= entry.index()
            && node.promises().wasSent(new LogId(entry.index(), entry.term()), peer);
    if (followers.hasMatched(to) && !hasCommitted) {
      boolean _ =
          notices.test(
              to,
              notice(peer, entry.index(), entry.term()).setCommittedIndex(entry.index()).build());
    }
  }

  /**
   * A follower that is down or lags could neither use a promise nor decline it. Nor could one that
   * must first receive a backlog, of which the promised entry itself may be a part.
   */
  @Override
  public boolean isPrompt(PeerId follower, long committedIndex) {
    return followers.isVoterResponding(follower)
        && followers.acknowledgedIndex(follower) >= committedIndex - 1
        && node.logManager().memoryBytes() < BACKLOG_BYTES;
  }

  /** A follower that does not know the tag takes this for a heartbeat that commits nothing. */
  @Override
  public boolean promise(PeerId to, LogId entry) {
    return notices.test(
        PeerIds.memberAt(to),
        PromiseTag.addTo(notice(to, entry.getIndex(), entry.getTerm()).setCommittedIndex(0)));
  }

  private AppendEntriesRequest.Builder notice(PeerId to, long index, long term) {
    return AppendEntriesRequest.newBuilder()
        .setGroupId(members.cluster())
        .setServerId(node.getServerId().toString())
        .setPeerId(to.toString())
        .setTerm(term)
        .setPrevLogTerm(term)
        .setPrevLogIndex(index);
  }
}
