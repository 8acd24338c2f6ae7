package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Instances with identical configuration bootstrap exactly one cluster. */
@Simulated(seeds = 1)
@NeedsProcesses
class BootstrapClusterTest {
  private final List<Integer> ports = TcpCluster.freePorts(4);
  private final Discovery discovery =
      Discovery.of(ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new));
  private final Map<Integer, ReplicatedStore> open = new HashMap<>();
  private boolean neverBootstraps;

  @TempDir Path root;

  @AfterEach
  void close() {
    open.values().forEach(ReplicatedStore::close);
  }

  private ReplicatedStore start(int number) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("founding")
            .self("orders-" + number, "127.0.0.1:" + ports.get(number))
            .discover(discovery)
            .voters(3)
            .requestTimeout(Duration.ofSeconds(2))
            .dataDirectory(root.resolve("orders-" + number));
    ReplicatedStore store =
        RaftStore.open((neverBootstraps ? config.neverBootstraps() : config).build());
    open.put(number, store);
    return store;
  }

  private static void awaitPut(ReplicatedStore store) {
    await().ignoreExceptions().until(() -> store.kv().put("a", "1").revision().value() > 0);
  }

  @Test
  void open_identicalConfiguration_theFirstThreeBootstrapAndTheRestJoin() {
    for (int number = 3; number >= 0; number--) {
      start(number);
    }
    awaitPut(open.get(3));

    await()
        .untilAsserted(() ->
            assertThat(open.get(0).cluster().members())
                .filteredOn(Member::voter)
                .extracting(member -> member.id().name())
                .containsExactly("orders-0", "orders-1", "orders-2"));
    assertThat(open.get(0).cluster().members())
        .allMatch(member -> member.address().startsWith("127.0.0.1:"));
  }

  @Test
  void open_aFounderIsMissing_nothingIsBootstrappedUntilItStarts() {
    ReplicatedStore first = start(0);
    ReplicatedStore second = start(1);
    assertThatThrownBy(() -> first.kv().put("a", "1"))
        .isInstanceOf(NoLeaderException.class)
        .hasMessageContaining("orders-2");
    assertThat(second.cluster().leader()).isEmpty();

    start(2);
    awaitPut(first);
  }

  @Test
  void open_neverBootstraps_waitsForACluster() {
    neverBootstraps = true;
    List<ReplicatedStore> stores = List.of(start(0), start(1), start(2));

    for (ReplicatedStore store : stores) {
      assertThatThrownBy(() -> store.kv().put("a", "1")).isInstanceOf(NoLeaderException.class);
    }
  }
}
