package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An instance that has run alone is restarted with {@code peers}. */
class ConfiguredPeersTest {
  private final List<Integer> ports = TcpCluster.freePorts(3);
  private final List<ReplicatedStore> open = new ArrayList<>();

  @TempDir Path root;

  @AfterEach
  void close() {
    open.forEach(ReplicatedStore::close);
  }

  private String address(int number) {
    return "127.0.0.1:" + ports.get(number);
  }

  private String peer(int number) {
    return "n" + number + "=" + address(number);
  }

  private RaftStoreConfig.Builder withPeers(RaftStoreConfig.Builder config) {
    return config.peers(peer(0), peer(1), peer(2));
  }

  private ReplicatedStore start(int number, UnaryOperator<RaftStoreConfig.Builder> options) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("growing")
            .self("n" + number, address(number))
            .dataDirectory(root.resolve("n" + number));
    ReplicatedStore store = RaftStore.open(options.apply(config).build());
    open.add(store);
    return store;
  }

  private ReplicatedStore startAlone(int number) {
    ReplicatedStore store = start(number, config -> config);
    await().ignoreExceptions().until(() -> store.kv().put("by", "n" + number) != null);
    await().ignoreExceptions().until(() -> store.cluster().membership().holdArranging() != null);
    store.cluster().membership().resumeArranging();
    return store;
  }

  private static long voters(ReplicatedStore store) {
    return store.cluster().members().stream().filter(Member::voter).count();
  }

  private static void awaitData(ReplicatedStore store, String value) {
    await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(store.kv().get("by").utf8()).isEqualTo(value));
  }

  @Test
  void peersAdded_emptyInstancesStart_growsToThreeVotersWithTheData() {
    startAlone(0).close();
    ReplicatedStore first = start(0, this::withPeers);
    assertThat(first.status().alarms()).containsExactly(Alarm.PEERS_MISSING);
    assertThat(first.cluster().localHealth().healthy()).isFalse();

    awaitData(start(1, this::withPeers), "n0");
    assertThat(voters(first)).as("two voters would be less available than one").isOne();
    ReplicatedStore third = start(2, this::withPeers);

    await().until(() -> voters(third) == 3 && first.cluster().health().isHealthy());
    first.close();
    awaitData(third, "n0");
  }

  @Test
  void peersAdded_newInstancesStartBesideTheOldConfiguration_theyWaitAndAreAdded() {
    ReplicatedStore old = startAlone(0);
    ReplicatedStore second = start(1, this::withPeers);
    ReplicatedStore third = start(2, this::withPeers);
    for (ReplicatedStore waiting : List.of(second, third)) {
      await().until(() -> waiting.cluster().localHealth().reason().contains("admit"));
    }
    old.close();

    start(0, this::withPeers);

    await().until(() -> voters(third) == 3);
    awaitData(second, "n0");
  }

  @Test
  @Tag("slow")
  void peersAdded_originalStartsLongAfterTheOthers_growsWithTheData() {
    startAlone(0).close();
    ReplicatedStore second = start(1, this::withPeers);
    ReplicatedStore third = start(2, this::withPeers);
    await().during(Duration.ofSeconds(6)).until(() -> second.cluster().leader().isEmpty());

    start(0, this::withPeers);

    await().until(() -> voters(third) == 3);
    awaitData(second, "n0");
  }

  @Test
  @Tag("slow")
  void twoOfThreePeers_writeOnOneOfThem_bootstrapsForIt() {
    ReplicatedStore second = start(1, this::withPeers);
    ReplicatedStore third = start(2, this::withPeers);

    // Shorter than the wait of a majority without requests, with slack for a loaded machine.
    second.kv().put("by", "n1", o -> o.timeout(Duration.ofSeconds(14)));

    awaitData(third, "n1");
  }

  @Test
  @Tag("slow")
  void peersAdded_withAutopilot_growsToThreeVoters() {
    startAlone(0).close();
    List<ReplicatedStore> all = new ArrayList<>();
    for (int number = 2; number >= 0; number--) {
      all.add(start(number, config -> withPeers(config).voters(3)));
    }

    await().until(() -> voters(all.get(0)) == 3);
    awaitData(all.get(0), "n0");
  }

  @Test
  @Tag("slow")
  void peersAdded_instanceUsesJoin_isLeftToTheApplication() {
    startAlone(0).close();
    ReplicatedStore first = start(0, this::withPeers);
    start(1, config -> config.join(peer(0)));
    awaitData(start(2, this::withPeers), "n0");

    first.cluster().membership().addLearner(MemberId.of("n1"), address(1));

    await().until(() -> voters(first) == 2);
    assertThat(first.cluster().members())
        .contains(new Member(MemberId.of("n1"), address(1), false));
  }

  @Test
  void peersAdded_twoInstancesHaveRunAlone_bothStopAndKeepTheirData() {
    startAlone(0).close();
    startAlone(1).close();
    List<ReplicatedStore> both = List.of(start(0, this::withPeers), start(1, this::withPeers));

    for (ReplicatedStore store : both) {
      await().until(() -> store.status().failure().isPresent());
      assertThat(store.cluster().isReady()).isFalse();
      assertThat(store.cluster().localHealth().reason()).contains("separately bootstrapped");
      assertThatThrownBy(() -> store.kv().put("a", "1")).isInstanceOf(StoreException.class);
    }
    both.forEach(ReplicatedStore::close);
    awaitData(start(1, this::withPeers), "n1");
  }
}
