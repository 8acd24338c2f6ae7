package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sole voter and a learner that crashes. */
class LoneVoterTest {
  @TempDir Path root;
  private TestCluster cluster;
  private TestMember learner;
  private Revision last;

  @BeforeEach
  void killLearner() {
    cluster = TestCluster.open(o -> o.size(1).directory(root).config(c -> c.voters(1)));
    learner = cluster.join("b");
    learner.store().cluster().awaitReady(Duration.ofMinutes(1));
    last = cluster.leader().store().kv().put("k", "v").revision();
    cluster.awaitConverged();
    learner.kill();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void restart_noWrites_learnerHasAllData() {
    learner.restart();
    cluster.awaitConverged();
    assertThat(learner.store().kv().get("k").utf8()).isEqualTo("v");
  }

  @Test
  void inspect_onlyTheLearnerIsLeft_includesItsWholeLog() {
    assertThat(RaftRecovery.summarize(root.resolve("b")).revision()).isEqualTo(last);
  }
}
