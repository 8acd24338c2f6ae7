package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Copies of the directories of members a, b and c are opened at other addresses. */
@Simulated(seeds = 1)
@NeedsProcesses
class ClonedVolumesTest extends ClonedVolumesFixture {
  private static void awaitAddresses(ReplicatedStore store, List<String> addresses) {
    await()
        .until(() ->
            store.cluster().members().stream().map(Member::address).toList().equals(addresses));
  }

  @Test
  void clone_restartsWhileItsOriginalIsDown_isStillRejected() {
    ReplicatedStore a = original(0, PRODUCTION);
    ReplicatedStore clone = open(cloneOf(0).discover(Discovery.of(PRODUCTION.get(1))));
    awaitRejection(clone, "member a runs at " + PRODUCTION.get(0));
    clone.close();
    a.close();

    assertThatThrownBy(() -> open(cloneOf(0)))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("is a copy", "CLONED");
  }

  /** The clone check needs the member table, which few writes alone would never flush. */
  @Test
  void clone_ofARunningMemberThatWasNeverClosed_isRejected(Simulation simulation)
      throws IOException {
    for (int i = 0; i < NAMES.size(); i++) {
      open(config(root.resolve("running"), i, PRODUCTION));
    }
    stores.get(0).kv().put("price", "10");
    simulation.sleep(Duration.ofSeconds(3));
    TestFiles.copyAll(root.resolve("running"), root.resolve("copies"));

    ReplicatedStore clone = open(config(root.resolve("copies"), 0, CLONES));

    awaitRejection(clone, "member a runs at " + PRODUCTION.get(0));
  }

  @Test
  void clone_originalStartsLater_isRejectedThen() {
    ReplicatedStore clone = open(cloneOf(0));
    original(0, PRODUCTION);

    awaitRejection(clone, "member a runs at " + PRODUCTION.get(0));
  }

  @Test
  void loneClone_originalIsDown_isRejected_untilItListsThePeersWhereTheyAre() {
    ReplicatedStore b = original(1, PRODUCTION);
    original(2, PRODUCTION);
    b.kv().put("price", "11");

    ReplicatedStore clone = open(cloneOf(0));

    awaitRejection(clone, "list the peers' current addresses");
    assertThat(b.cluster().members()).extracting(Member::address).isEqualTo(PRODUCTION);
    clone.close();

    List<String> moved = List.of(CLONES.get(0), PRODUCTION.get(1), PRODUCTION.get(2));
    open(config(root.resolve("clones"), 0, moved));
    awaitAddresses(b, moved);
  }

  /** The short election timeout makes it contact its peers far more often than it probes them. */
  @Test
  void loneClone_clusterStartsLater_isRejectedWithoutJoiningIt() {
    ReplicatedStore clone = open(cloneOf(0).electionTimeout(Duration.ofMillis(100)));
    ReplicatedStore b = original(1, PRODUCTION);
    original(2, PRODUCTION);

    awaitRejection(clone, "list the peers' current addresses");
    b.kv().put("price", "11");
    assertThat(b.cluster().members()).extracting(Member::address).isEqualTo(PRODUCTION);
  }

  @Test
  void loneClone_joinsElsewhere_isRejected() {
    original(1, PRODUCTION);

    ReplicatedStore clone =
        open(
            RaftStoreConfig.builder()
                .clusterName("cloned")
                .self("a", CLONES.get(0))
                .join("b=" + CLONES.get(1))
                .dataDirectory(root.resolve("clones/a")));

    awaitRejection(clone, "member b still runs at " + PRODUCTION.get(1));
  }

  @Test
  void clone_originalHasMovedSince_isRejected() {
    List<String> moved = List.of(ALL.get(6), PRODUCTION.get(1), PRODUCTION.get(2));
    ReplicatedStore b = original(1, PRODUCTION);
    original(0, moved);
    awaitAddresses(b, moved);

    awaitRejection(open(cloneOf(0)), "member a runs at " + ALL.get(6));
  }
}
