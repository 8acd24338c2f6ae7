package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Five instances with three voters, of which the ordinals 3 and 4 hold the majority. */
@Simulated(seeds = 1)
@NeedsProcesses
class ScaleDownClusterTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  @TempDir Path root;

  private final List<Integer> ports = TcpCluster.freePorts(5);
  private final Map<Integer, ReplicatedStore> stores = new TreeMap<>();

  @AfterEach
  void closeAll() {
    close(stores.keySet().toArray(Integer[]::new));
  }

  private String address(int ordinal) {
    return "127.0.0.1:" + ports.get(ordinal);
  }

  private void start(int ordinal, Duration timeout) {
    String[] founders =
        Stream.of(0, 3, 4).map(one -> "n-" + one + "=" + address(one)).toArray(String[]::new);
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("scale-down")
            .self("n-" + ordinal, address(ordinal))
            .dataDirectory(root.resolve("n-" + ordinal))
            .zone(ordinal < 3 ? "a" : "z" + ordinal)
            .voters(3)
            .autopilotGracePeriod(timeout);
    boolean joins = ordinal == 1 || ordinal == 2;
    stores.put(
        ordinal, RaftStore.open((joins ? config.join(founders) : config.peers(founders)).build()));
  }

  private void startAll(Duration timeout) {
    List.of(0, 3, 4, 1, 2).forEach(ordinal -> start(ordinal, timeout));
    stores.values().forEach(store -> store.cluster().awaitReady(LONG));
  }

  private void close(Integer... ordinals) {
    Stream.of(ordinals)
        .map(stores::remove)
        .map(store -> CompletableFuture.runAsync(store::close, task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private List<String> voters() {
    return stores.get(0).cluster().members().stream()
        .filter(Member::voter)
        .map(member -> member.id().name())
        .toList();
  }

  @Test
  void close_leaderAndAnotherVoterAtOnce_theOthersKeepTheQuorum() {
    startAll(Duration.ofMinutes(15));
    stores.get(0).cluster().transferLeadership(MemberId.of("n-3"));

    close(3, 4);

    await().atMost(LONG).ignoreExceptions().untilAsserted(() -> stores.get(0).kv().put("k", "v"));
    assertThat(voters()).contains("n-0", "n-1");
    assertThat(stores.get(0).cluster().members()).hasSize(5);
  }

  @Test
  void close_voterReturns_theVotesSpreadAgain() {
    Duration timeout = Duration.ofSeconds(3);
    startAll(timeout);

    close(4);
    await().atMost(LONG).untilAsserted(() -> assertThat(voters()).doesNotContain("n-4"));
    start(4, timeout);

    await()
        .atMost(LONG)
        .untilAsserted(() -> assertThat(voters()).containsExactly("n-0", "n-3", "n-4"));
  }
}
