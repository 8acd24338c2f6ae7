package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.UnavailableException;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows how to test an application that runs on several members, some of which fail. */
class HitCounterTest {
  private static final String KEY = "/hits";

  private TestCluster cluster;

  @BeforeEach
  void open() {
    cluster = TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(20))));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private List<TestMember> othersThan(TestMember leader) {
    return cluster.members().stream().filter(member -> !member.equals(leader)).toList();
  }

  private static CompletableFuture<Void> count(TestMember member, int times) {
    HitCounter counter = new HitCounter(member.store(), KEY);
    return CompletableFuture.runAsync(() -> {
      for (int i = 0; i < times; i++) {
        counter.increment();
      }
    });
  }

  @Test
  void increment_leaderCrashesMeanwhile_countsEachOnce() {
    TestMember leader = cluster.leader();
    CompletableFuture<Void> one = count(othersThan(leader).get(0), 50);
    CompletableFuture<Void> other = count(othersThan(leader).get(1), 50);
    leader.kill();

    one.join();
    other.join();

    assertThat(new HitCounter(leader.restart(), KEY).value()).isEqualTo(100);
    cluster.awaitConverged();
  }

  @Test
  void increment_leaderStalls_continuesWithAnother() {
    TestMember leader = cluster.leader();
    CompletableFuture<Void> counting = count(othersThan(leader).get(0), 50);
    leader.pause();
    counting.join();
    leader.resume();

    assertThat(new HitCounter(leader.store(), KEY).value()).isEqualTo(50);
  }

  @Test
  void value_partitioned_failsInsteadOfReturningStaleData() {
    TestMember away = cluster.followers().get(0);
    cluster.network().isolate(away);
    new HitCounter(cluster.leaderOtherThan(away).store(), KEY).increment();

    assertThatThrownBy(() -> away.store().kv().get(KEY, o -> o.timeout(Duration.ofMillis(200))))
        .isInstanceOf(UnavailableException.class);
    cluster.network().heal();
    assertThat(new HitCounter(away.store(), KEY).value()).isEqualTo(1);
  }
}
