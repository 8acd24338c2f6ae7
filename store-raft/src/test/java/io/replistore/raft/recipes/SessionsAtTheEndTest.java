package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What happens to a member's sessions when it is closed. */
class SessionsAtTheEndTest {
  private static final Duration DELAY = Duration.ofMillis(300);

  @Test
  void close_byAnInterruptedThread_stillReleases() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember closing = cluster.followers().get(0);
      closing.store().coordination().openSession();
      cluster.network().delay(closing, cluster.leader(), DELAY, DELAY);

      Thread.currentThread().interrupt();
      closing.store().close();

      assertThat(Thread.interrupted()).isTrue();
      ReplicatedStore other = cluster.leader().store();
      other.kv().get("anything"); // has all that was acknowledged
      assertThat(other.leases().list().leases()).isEmpty();
    }
  }
}
