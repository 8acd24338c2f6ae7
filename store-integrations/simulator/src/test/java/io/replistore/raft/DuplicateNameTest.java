package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.linesOf;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.internal.io.disk.SavedOverlap;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An empty instance starts at its own address with the name of member m-2. */
@Simulated(seeds = 1)
@NeedsProcesses
class DuplicateNameTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration OVERLAP_MAX = Duration.ofMinutes(10);
  private static final int MEMBER = 2;
  private static final int DUPLICATE = 3;

  /** How the duplicate finds the cluster. */
  enum Contact {
    PEERS,
    JOIN,
    DISCOVERY
  }

  @TempDir Path root;
  private final List<ReplicatedStore> stores = new ArrayList<>();
  private Contact contact = Contact.PEERS;
  private int voters = 3;
  private int replaced = MEMBER;
  private boolean waitsInOpen = true;

  private static String address(int instance) {
    return "127.0.0.1:740" + instance;
  }

  private static String peer(int instance) {
    return "m-" + Math.min(instance, MEMBER) + "=" + address(instance);
  }

  private ReplicatedStore open(int instance, String directory) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("names")
            .self("m-" + (instance == DUPLICATE ? replaced : instance), address(instance))
            .dataDirectory(root.resolve(directory));
    if (contact == Contact.DISCOVERY) {
      config.voters(voters).discover(Discovery.of(address(0), address(1), address(2), address(3)));
    } else if (contact == Contact.JOIN && instance == DUPLICATE) {
      config.join(peer(0));
    } else {
      config.peers(peer(0), peer(1), peer(Math.max(instance, MEMBER)));
    }
    if (!waitsInOpen) {
      config.catchUpTimeout(Duration.ZERO);
    }
    ReplicatedStore store = RaftStore.open(config.build());
    stores.add(store);
    return store;
  }

  private void openCluster(Contact how, int leader) {
    contact = how;
    IntStream.range(0, 3).forEach(i -> open(i, "m-" + i));
    stores.forEach(store -> store.cluster().awaitReady(TIMEOUT));
    awaitVoterAt(MEMBER);
    stores.get(leader).cluster().transferLeadership(stores.get(leader).cluster().self());
    stores.get(MEMBER).kv().put("k", "v");
  }

  private ReplicatedStore openWaiting() {
    ReplicatedStore second = open(DUPLICATE, "duplicate");
    for (ReplicatedStore store : List.of(second, stores.get(replaced))) {
      await().atMost(TIMEOUT).until(() -> store.status().alarms().contains(Alarm.DUPLICATE_NAME));
      assertThat(store.cluster().localHealth().reason())
          .contains(address(replaced), address(DUPLICATE));
    }
    assertThat(second.cluster().isReady()).isFalse();
    return second;
  }

  private void skipOverlapExcept(Duration left) {
    openWaiting().close();
    SavedOverlap.set(root.resolve("duplicate"), OVERLAP_MAX.minus(left));
  }

  private ReplicatedStore openDuplicate() {
    skipOverlapExcept(Duration.ofSeconds(15));
    ReplicatedStore duplicate = openWaiting();
    await().atMost(TIMEOUT).until(() -> duplicate.status().failure().isPresent());
    return duplicate;
  }

  private static void assertTakesOver(ReplicatedStore replacement) {
    replacement.cluster().awaitReady(TIMEOUT);
    assertThat(replacement.kv().get("k").utf8()).isEqualTo("v");
    assertThat(replacement.status().alarms()).isEmpty();
  }

  private void awaitVoterAt(int instance) {
    Member voter = new Member(MemberId.of("m-2"), address(instance), true);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(stores.get(0).cluster().members()).contains(voter));
  }

  @AfterEach
  void close() {
    stores.forEach(ReplicatedStore::close);
  }

  @ParameterizedTest
  @CsvSource({"PEERS,0", "PEERS,2", "JOIN,0", "JOIN,2", "DISCOVERY,0", "DISCOVERY,2"})
  void replacement_overlapsTheShutdown_takesOver(Contact how, int leader) {
    openCluster(how, leader);
    ReplicatedStore replacement = openWaiting();
    Simulation.current().sleep(Duration.ofSeconds(10));

    stores.get(MEMBER).close();

    assertTakesOver(replacement);
    awaitVoterAt(DUPLICATE);
  }

  @ParameterizedTest
  @EnumSource
  void replacement_isRestartedDuringTheOverlap_takesOver(Contact how) {
    openCluster(how, 0);
    IntStream.range(0, 5).forEach(restart -> openWaiting().close());
    ReplicatedStore replacement = openWaiting();

    stores.get(MEMBER).close();

    assertTakesOver(replacement);
    awaitVoterAt(DUPLICATE);
  }

  @ParameterizedTest
  @EnumSource
  void waitingInstance_peersReconnect_theyStayWithTheMember(Contact how) {
    openCluster(how, 0);
    ReplicatedStore waiting = openWaiting();

    // Too brief to count as gone, but the peers try the address that was announced last.
    stores.get(MEMBER).close();
    ReplicatedStore member = open(MEMBER, "m-2");
    member.cluster().awaitReady(TIMEOUT);
    stores.get(0).close();
    Simulation.current().sleep(Duration.ofSeconds(20));

    member.kv().put("k", "needs the member's vote");
    assertThat(member.cluster().members())
        .contains(new Member(member.cluster().self(), address(MEMBER), true));
    assertThat(waiting.cluster().isReady()).isFalse();
  }

  private void openWithOneVoter(int instances) {
    contact = Contact.DISCOVERY;
    voters = 1;
    replaced = instances - 1;
    IntStream.range(0, instances).forEach(i -> open(i, "m-" + i).cluster().awaitReady(TIMEOUT));
    stores.get(0).kv().put("k", "v");
  }

  @Test
  void replacement_ofALearner_takesOver() {
    openWithOneVoter(2);
    ReplicatedStore replacement = openWaiting();

    stores.get(replaced).close();

    assertTakesOver(replacement);
  }

  @Test
  void replacement_ofTheOnlyMember_doesNotBootstrap(Simulation simulation) {
    openWithOneVoter(1);
    ReplicatedStore replacement = openWaiting();
    simulation.sleep(TIMEOUT);

    stores.get(replaced).close();
    simulation.sleep(TIMEOUT);
    assertThat(replacement.cluster().isReady()).isFalse();

    replacement.close();
    ReplicatedStore restarted = open(DUPLICATE, "duplicate");
    simulation.sleep(TIMEOUT);
    assertThat(restarted.cluster().isReady()).isFalse();

    ReplicatedStore member = open(replaced, "m-0");
    member.cluster().awaitReady(TIMEOUT);
    assertThat(member.kv().get("k").utf8()).isEqualTo("v");
    await().atMost(TIMEOUT).until(() -> restarted.status().alarms().contains(Alarm.DUPLICATE_NAME));
  }

  @Test
  void duplicate_isRestarted_onlyItsRunningTimeAddsUp(Simulation simulation) {
    openCluster(Contact.PEERS, 0);
    skipOverlapExcept(Duration.ofSeconds(35));
    waitsInOpen = false; // That wait is running time too.
    for (int run = 0; run < 3; run++) {
      try (ReplicatedStore duplicate = openWaiting()) {
        simulation.sleep(Duration.ofSeconds(10));
        assertThat(duplicate.status().failure()).isEmpty();
      }
      simulation.sleep(Duration.ofSeconds(10));
    }

    ReplicatedStore duplicate = openWaiting();

    await().atMost(Duration.ofSeconds(12)).until(() -> duplicate.status().failure().isPresent());
  }

  @ParameterizedTest
  @CsvSource({"PEERS,0", "PEERS,2", "JOIN,0", "JOIN,2", "DISCOVERY,0", "DISCOVERY,2"})
  void duplicate_memberRestartsAndLeaderFails_doesNotReplaceIt(Contact how, int leader) {
    openCluster(how, leader);
    Path identity = root.resolve("m-2/IDENTITY");
    List<String> incarnation = incarnation(identity);
    ReplicatedStore duplicate = openDuplicate();

    stores.get(MEMBER).close();
    Simulation.current().sleep(Duration.ofSeconds(12));
    duplicate.close();
    assertThatThrownBy(() -> open(DUPLICATE, "duplicate"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll(address(MEMBER), address(DUPLICATE));
    ReplicatedStore member = open(MEMBER, "m-2");
    member.cluster().awaitReady(TIMEOUT);
    stores.get(stores.get(0).status().isLeader() ? 0 : 1).close();

    member.kv().put("k", "needs the member's vote");
    assertThat(member.cluster().membership().list())
        .contains(new Member(member.cluster().self(), address(MEMBER), true));
    assertThat(incarnation(identity)).isEqualTo(incarnation);
  }

  private static List<String> incarnation(Path identity) {
    return linesOf(identity).stream().filter(line -> line.startsWith("incarnation")).toList();
  }

  @Test
  void alarm_after10Minutes_endsOnlyOnTheMember(Simulation simulation) {
    openCluster(Contact.PEERS, 0);
    ReplicatedStore duplicate = openDuplicate();

    simulation.sleep(Duration.ofSeconds(590));
    assertThat(stores.get(MEMBER).status().alarms()).contains(Alarm.DUPLICATE_NAME);
    simulation.sleep(Duration.ofSeconds(15));

    assertThat(stores.get(MEMBER).status().alarms()).isEmpty();
    assertThat(duplicate.status().alarms()).contains(Alarm.DUPLICATE_NAME);
  }

  @ParameterizedTest
  @EnumSource
  void newDirectory_memberHasStopped_replacesIt(Contact how) {
    openCluster(how, 0);
    openWaiting().close();
    stores.get(MEMBER).close();

    ReplicatedStore replacement = open(DUPLICATE, "replacement");

    awaitVoterAt(DUPLICATE);
    replacement.cluster().awaitReady(TIMEOUT);
    replacement.kv().put("k", "w");
    assertThat(replacement.status().alarms()).isEmpty();
  }

  @Test
  void restoredMember_discoversItsNamesakeInTheOldCluster_startsItsOwn() {
    openCluster(Contact.PEERS, 0);
    Path backup = root.resolve("backup");
    stores.get(MEMBER).maintenance().backup(backup);
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("names")
            .self("m-2", address(DUPLICATE))
            .peers(peer(DUPLICATE))
            .discover(Discovery.of(address(MEMBER)))
            .dataDirectory(root.resolve("restored"))
            .build();
    RaftRecovery.restore(config, backup);

    try (ReplicatedStore restored = RaftStore.open(config)) {
      restored.cluster().awaitReady(TIMEOUT);

      assertThat(restored.kv().get("k").utf8()).isEqualTo("v");
    }
  }
}
