package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.ChangingCluster;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uncommitted entries exceed the limit for log entries in memory. */
class FullLogMemoryTest {
  private static final int LIMIT = 10_000;

  @TempDir Path root;
  private ChangingCluster cluster;

  @BeforeEach
  void open() throws ReflectiveOperationException {
    cluster = ChangingCluster.electingAfter(Duration.ofSeconds(1), root, "a", "b", "c");
    cluster.get("a").kv().put("before", "v");
    Field limit = LogManagerImpl.class.getDeclaredField("maxLogsInMemoryBytes");
    limit.setAccessible(true);
    for (String member : List.of("a", "b", "c")) {
      assertThat(cluster.get(member).kv().get("before").utf8()).isEqualTo("v");
      limit.set(log(member), LIMIT);
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void heal_partitionedLeaderHasFilledItsMemory_itFollowsAgain() {
    String former = cluster.leader();
    cluster.isolate(former);
    putTooMuch(former);
    await().until(() -> isFull(former));
    cluster.get(cluster.others(former).get(0)).kv().put("after", "v");

    cluster.heal();

    assertThat(cluster.get(former).kv().get("after").utf8()).isEqualTo("v");
  }

  @Test
  void failover_followersAreFullOfUncommittedEntries_newLeaderCommits() {
    String former = cluster.leader();
    List<String> followers = cluster.others(former);
    followers.forEach(follower -> cluster.delay(follower, former, Duration.ofHours(1)));
    putTooMuch(former);
    await().until(() -> followers.stream().allMatch(this::isFull));

    cluster.kill(former);

    cluster.get(followers.get(0)).kv().put("after", "v");
    assertThat(cluster.get(followers.get(1)).kv().get("large").utf8()).hasSize(2 * LIMIT);
  }

  private void putTooMuch(String leader) {
    var _ = cluster.get(leader).async().kv().put("large", "v".repeat(2 * LIMIT));
  }

  private boolean isFull(String member) {
    return !log(member).hasAvailableCapacityToAppendEntries(1);
  }

  private LogManager log(String member) {
    return cluster.member(member).node().get().progress().log();
  }
}
