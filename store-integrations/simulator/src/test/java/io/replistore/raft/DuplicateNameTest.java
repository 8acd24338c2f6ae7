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
            .self("m-" + Math.min(instance, MEMBER), address(instance))
            .dataDirectory(root.resolve(directory));
    if (contact == Contact.DISCOVERY) {
      config.voters(3).discover(Discovery.of(address(0), address(1), address(2), address(3)));
    } else if (contact == Contact.JOIN && instance == DUPLICATE) {
      config.join(peer(0));
    } else {
      config.peers(peer(0), peer(1), peer(Math.max(instance, MEMBER)));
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

  private ReplicatedStore openDuplicate() {
    ReplicatedStore duplicate = open(DUPLICATE, "duplicate");
    await().atMost(TIMEOUT).until(() -> duplicate.status().failure().isPresent());
    for (ReplicatedStore store : List.of(duplicate, stores.get(MEMBER))) {
      assertThat(store.status().alarms()).contains(Alarm.DUPLICATE_NAME);
      assertThat(store.cluster().localHealth().reason())
          .contains(address(MEMBER), address(DUPLICATE));
    }
    return duplicate;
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

    simulation.sleep(Duration.ofSeconds(605));

    assertThat(stores.get(MEMBER).status().alarms()).isEmpty();
    assertThat(duplicate.status().alarms()).contains(Alarm.DUPLICATE_NAME);
  }

  @ParameterizedTest
  @EnumSource
  void newDirectory_memberHasStopped_replacesIt(Contact how) {
    openCluster(how, 0);
    openDuplicate().close();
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
