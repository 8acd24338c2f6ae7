package io.replistore.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.testing.TestCluster;
import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * ShedLock's provider contract, unchanged, on a cluster of three members. It needs an idle machine,
 * because it expects several requests to complete within a lock of 2 s.
 */
@Tag("stress")
abstract class RealTimeContract extends AbstractExtensibleLockProviderIntegrationTest {
  /** The election timeout of production, which determines the minimum TTL. */
  private final TestCluster cluster =
      TestCluster.open(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(1))));

  final ReplicatedStore follower = cluster.followers().get(0).store();

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  @Override
  protected void assertUnlocked(String lockName) {
    Optional<SimpleLock> lock = getLockProvider().lock(lockConfig(lockName));
    assertThat(lock).isPresent();
    lock.orElseThrow().unlock();
  }

  @Override
  protected void assertLocked(String lockName) {
    assertThat(getLockProvider().lock(lockConfig(lockName))).isEmpty();
  }
}
