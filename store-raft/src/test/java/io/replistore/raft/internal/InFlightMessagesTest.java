package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.ChangingCluster;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader keeps in-flight messages to each follower on its heap. */
class InFlightMessagesTest {
  @TempDir Path root;

  @Test
  void add_anotherMember_allShareOneMemoryBudget() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      NodeImpl node = (NodeImpl) cluster.member("a").node().get().node();
      int alone = node.getRaftOptions().getMaxReplicatorInflightMsgs();
      assertThat(alone).isGreaterThan(2);

      cluster.add("a", "b");
      cluster.add("a", "c");

      await().until(() -> node.getRaftOptions().getMaxReplicatorInflightMsgs() <= alone / 2);
    }
  }
}
