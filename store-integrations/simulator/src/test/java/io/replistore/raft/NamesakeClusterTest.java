package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member joins only a cluster that it finds at one of its own configured addresses. */
@Simulated(seeds = 1)
@NeedsProcesses
class NamesakeClusterTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final String TAKEN = "10.0.1.1:7400";
  private static final String MOVED = "10.0.1.9:7400";

  @TempDir Path root;

  private final List<ReplicatedStore> opened = new ArrayList<>();
  private List<ReplicatedStore> one;

  @BeforeEach
  void openFirstCluster() {
    one = openCluster(1);
  }

  @AfterEach
  void close() {
    opened.forEach(ReplicatedStore::close);
  }

  private List<ReplicatedStore> openCluster(int tenant) {
    List<ReplicatedStore> all =
        Stream.of("a", "b", "c")
            .map(name -> open(peer(tenant, name, "10.0." + tenant + ".1:7400"), name + tenant))
            .toList();
    all.forEach(store -> store.cluster().awaitReady(LONG));
    all.getFirst().kv().put("/owner", "tenant " + tenant);
    return all;
  }

  private static RaftStoreConfig.Builder peer(int tenant, String name, String addressOfA) {
    String subnet = "10.0." + tenant;
    return RaftStoreConfig.builder()
        .self(name)
        .peers("a=" + addressOfA, "b=" + subnet + ".2:7400", "c=" + subnet + ".3:7400");
  }

  private static RaftStoreConfig.Builder joining(String contact) {
    return RaftStoreConfig.builder().self("d", "10.0.1.4:7400").join(contact);
  }

  private ReplicatedStore open(RaftStoreConfig.Builder config, String volume) {
    config.clusterName("orders").allowPlaintextOutsideLoopback().catchUpTimeout(Duration.ZERO);
    opened.add(RaftStore.open(config.dataDirectory(root.resolve(volume)).build()));
    return opened.getLast();
  }

  private static void assertServes(ReplicatedStore store, int tenant) {
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .untilAsserted(
            () -> assertThat(store.kv().get("/owner").utf8()).isEqualTo("tenant " + tenant));
  }

  private void assertMovedMemberServes() {
    assertThat(one.get(1).cluster().members()).as("a keeps its vote").allMatch(Member::voter);
    assertServes(open(peer(1, "a", MOVED), "a1"), 1);
    await().atMost(LONG).until(() -> one.get(1).cluster().health().isHealthy());
  }

  private static void assertNamesCaller(ReplicatedStore waiting) {
    Simulation.current().sleep(LONG);
    assertThat(waiting.cluster().localHealth().reason())
        .containsPattern("add (b=10.0.1.2|c=10.0.1.3):7400 to its join or peers");
    assertThat(waiting.metrics().log().lastIndex()).isZero();
  }

  @Test
  void firstMemberOfNewCluster_atTakenAddress_getsNoData_andBootstrapsAfterARestart() {
    one.getFirst().close();

    ReplicatedStore stranger = open(peer(2, "a", TAKEN), "a2");

    assertNamesCaller(stranger);
    assertMovedMemberServes();
    stranger.close();
    ReplicatedStore restarted = open(peer(2, "a", TAKEN), "a2");
    open(peer(2, "b", TAKEN), "b2");
    open(peer(2, "c", TAKEN), "c2");
    await().atMost(LONG).ignoreExceptions().until(() -> !restarted.kv().get("/owner").exists());
  }

  @Test
  void memberThatLostItsDisk_atTakenAddress_rejoinsItsOwnCluster() {
    openCluster(2).getFirst().close();
    one.getFirst().close();

    ReplicatedStore stranger = open(peer(2, "a", TAKEN), "empty");

    assertServes(stranger, 2);
    Simulation.current().sleep(LONG);
    assertMovedMemberServes();
  }

  @Test
  void memberWithData_atTakenAddress_isReportedWithoutGaps_untilTheRealOneReturns() {
    openCluster(2).getFirst().close();
    one.getFirst().close();

    assertServes(open(peer(2, "a", TAKEN), "a2"), 2);

    Simulation.current().sleep(Duration.ofSeconds(5));
    for (int i = 0; i < 60; i++) {
      assertThat(one.get(1).cluster().health().toString())
          .contains("CLUSTER_ID_MISMATCH", "different cluster ID");
      Simulation.current().sleep(Duration.ofMillis(300));
    }
    assertMovedMemberServes();
  }

  /** Adds d, and then retires the only member that d lists. */
  private void addMemberWithOutdatedContact() {
    one.get(1).cluster().membership().addLearner(MemberId.of("d"), "10.0.1.4:7400");
    ReplicatedStore added = open(joining("a=" + TAKEN), "d");
    assertServes(added, 1);
    one.get(1).cluster().membership().add(MemberId.of("d"), "10.0.1.4:7400", LONG);
    one.get(1).cluster().membership().remove(MemberId.of("a"));
    one.getFirst().close();
    Simulation.current().sleep(Duration.ofSeconds(2));
    added.close();
  }

  @Test
  void emptyMember_withOnlyOutdatedAddresses_namesOneToAdd_andJoinsWithIt() {
    addMemberWithOutdatedContact();

    ReplicatedStore waiting = open(joining("a=" + TAKEN), "empty");

    assertNamesCaller(waiting);
    waiting.close();
    assertServes(open(joining("b=10.0.1.2:7400"), "empty"), 1);
  }

  @Test
  void damagedMember_withOnlyOutdatedAddresses_repairsItself() throws IOException {
    addMemberWithOutdatedContact();
    Files.delete(root.resolve("d/meta/vote"));

    assertServes(open(joining("a=" + TAKEN), "d"), 1);

    assertThat(root.resolve("d/damaged")).exists();
  }
}
