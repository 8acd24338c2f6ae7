package io.replistore.raft.internal.io.jraft;

import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.util.function.Supplier;

/** Keeps the term and the vote of a member. */
public interface VoteStorage extends RaftMetaStorage {
  /**
   * Called before the node handles a vote request in {@code term}, which may be new. The node would
   * persist first the term and then the vote. If {@code choice} predicts its vote, both are
   * persisted in one write.
   */
  void beforeVote(long term, Supplier<PeerId> choice);
}
