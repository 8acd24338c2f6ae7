package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import java.util.ArrayList;
import java.util.List;

/** Keeps a leader's promises from the network, which cannot lose or reorder a single message. */
public final class WithheldPromises {
  private final List<LogId> entries = new ArrayList<>();

  public WithheldPromises(JRaftNode leader) {
    leader
        .node()
        .promises()
        .sendTo(
            new Promises.Followers() {
              @Override
              public boolean isPrompt(PeerId follower, long committedIndex) {
                return true;
              }

              @Override
              public boolean promise(PeerId follower, LogId entry) {
                return entries.add(entry);
              }
            });
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public void deliverTo(CommittingNode follower) {
    List.copyOf(entries).forEach(follower.heldPromise()::onPromise);
    follower.received().commitEarly(follower.heldPromise().use());
  }
}
