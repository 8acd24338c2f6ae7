package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import java.util.List;

/**
 * The rule by which a follower commits an entry before the leader does.
 *
 * <p>Among at most three voters, the leader and one follower are a majority. Once the leader has
 * synced an entry of its term, the follower's acknowledgement is all that the entry's ballot still
 * lacks. The leader therefore sends a <em>promise</em>, and the follower concludes from its own
 * acknowledgement what the leader will conclude on receiving it. The quorum is the one that Raft
 * counts anyway; only the member that learns of it first is another one.
 *
 * <p>In return, every read index of the leader must cover what the leader has promised. Reads thus
 * wait for each promised entry, so the leader promises only what is about to commit: see {@link
 * CommitNotices#isPrompt} and {@link HeldPromise#isSlow}.
 */
final class EarlyCommit {
  private static final int VOTERS_MAX = 3;

  private EarlyCommit() {}

  /**
   * The followers to which {@code leader} may promise an entry that it appends now, once it has
   * synced that entry.
   *
   * @param configuration the newest in the leader's log, which the entry's ballot uses
   */
  static List<PeerId> followers(
      PeerId leader, ConfigurationEntry configuration, long appliedIndex) {
    List<PeerId> voters = configuration.getConf().getPeers();
    boolean isSettled =
        configuration.isStable() && configuration.getId().getIndex() <= appliedIndex;
    return isSettled && voters.size() <= VOTERS_MAX && voters.contains(leader)
        ? voters.stream().filter(voter -> !voter.equals(leader)).toList()
        : List.of();
  }

  /**
   * Whether a follower may commit the {@code promised} entry.
   *
   * @param acknowledged the last index that the follower has acknowledged, with the term of that
   *     leader. The follower had synced the index, and was still in that term afterwards
   */
  static boolean commits(LogId promised, LogId acknowledged) {
    return acknowledged.getTerm() == promised.getTerm()
        && acknowledged.getIndex() >= promised.getIndex();
  }
}
