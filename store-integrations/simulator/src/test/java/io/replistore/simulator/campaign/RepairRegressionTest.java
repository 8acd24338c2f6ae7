package io.replistore.simulator.campaign;

import static io.replistore.simulator.campaign.OperationsRegressionTest.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.Discovery;
import io.replistore.simulator.Internals;
import io.replistore.simulator.ProcessDownException;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.fault.DataFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Scripted forms of the failures that the campaigns have found with damaged or lost data. */
@Simulated(seeds = 1)
@NeedsProcesses
class RepairRegressionTest {
  /** Long enough for each member to flush a change of its member table. */
  private static final Duration TABLE_FLUSH = Duration.ofSeconds(5);

  /** The disk of member a has a snapshot from the time of two voters. */
  private static SimulatedCluster replaceAfterGrowingFromTwoVoters(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster(o -> o.size(2));
    cluster.awaitHealthy();
    SimulatedMember a = cluster.member("a");
    a.stop();
    a.disk().takeSnapshot();
    cluster.awaitHealthy();
    ReplicatedStore store = cluster.member("b").store();
    SimulatedMember added = cluster.join("c", config -> config);
    store.cluster().membership().add(MemberId.of("c"), added.address(), TIMEOUT);
    a.stop();
    a.disk().lose();
    cluster.awaitHealthy();
    simulation.sleep(Duration.ofSeconds(5)); // until it votes again
    return cluster;
  }

  @Test
  void reopen_replacedDirectoryKnowsOnlyTwoVoters_repairsItself(Simulation simulation) {
    SimulatedCluster cluster = replaceAfterGrowingFromTwoVoters(simulation);
    SimulatedMember a = cluster.member("a");
    a.stop();
    a.disk().rollBack();
    cluster.member("b").store().kv().put("k", "newest");

    cluster.awaitHealthy();

    assertThat(a.store().monitoring().repairs()).isOne();
    assertThat(a.store().kv().get("k").utf8()).isEqualTo("newest");
  }

  @Test
  void reopen_replacedDirectoryOfOneOfTwoVoters_stopsAsRemoved(Simulation simulation) {
    SimulatedCluster cluster = replaceAfterGrowingFromTwoVoters(simulation);
    SimulatedMember a = cluster.member("a");
    cluster.member("b").store().cluster().membership().remove(MemberId.of("c"));
    cluster.retire(cluster.member("c"));
    a.stop();
    a.disk().rollBack();

    a.restart();
    simulation.sleep(Duration.ofSeconds(70));

    assertThatThrownBy(() -> a.store().kv().get("k")).isInstanceOf(MemberRemovedException.class);
  }

  /** Starts with this number of peers, and leaves the voters a and b, of which a leads. */
  private static SimulatedCluster twoVoters(Simulation simulation, int peers) {
    SimulatedCluster cluster = simulation.cluster(o -> o.size(peers));
    cluster.awaitHealthy();
    ReplicatedStore store = cluster.member("a").store();
    store.cluster().transferLeadership(MemberId.of("a"));
    if (peers == 3) {
      store.cluster().membership().remove(MemberId.of("c"));
      cluster.retire(cluster.member("c"));
    }
    return cluster;
  }

  private static void restartDamaged(Simulation simulation, SimulatedMember member) {
    Internals.crash(member, /* losesPower= */ false);
    new DataFiles(simulation, member).delete("log/CURRENT");
    member.restart();
    simulation.sleep(TIMEOUT);
  }

  /** Promotes d so late that the stored table of b has only the voters a and b. */
  private static SimulatedCluster justPromoted(Simulation simulation, int peers) {
    SimulatedCluster cluster = twoVoters(simulation, peers);
    simulation.sleep(TABLE_FLUSH);
    String address = cluster.join("d", config -> config).address();
    ReplicatedStore store = cluster.member("a").store();
    store.cluster().membership().add(MemberId.of("d"), address, TIMEOUT);
    store.kv().put("k", "newest");
    return cluster;
  }

  @Test
  void reopen_damagedJustAfterAReplacement_repairsItself(Simulation simulation) {
    SimulatedMember b = justPromoted(simulation, 3).member("b");

    restartDamaged(simulation, b);

    assertThat(b.store().monitoring().repairs()).isOne();
    assertThat(b.store().kv().get("k").utf8()).isEqualTo("newest");
  }

  @Test
  void reopen_damagedWhileTheNewThirdVoterIsDown_repairsOnlyOnceItIsBack(Simulation simulation) {
    SimulatedCluster cluster = justPromoted(simulation, 2);
    SimulatedMember b = cluster.member("b");
    Internals.crash(b, /* losesPower= */ false);
    cluster.member("d").stop();
    simulation.sleep(Duration.ofSeconds(5)); // until a has stepped down
    new DataFiles(simulation, b).delete("log/CURRENT");
    b.restart();
    simulation.sleep(TIMEOUT);
    assertThatThrownBy(b::store).hasMessageContaining("the Raft log is missing");

    cluster.member("d").restart();
    b.restart();
    simulation.sleep(TIMEOUT);

    assertThat(b.store().monitoring().repairs()).isOne();
    assertThat(b.store().kv().get("k").utf8()).isEqualTo("newest");
  }

  @Test
  void reopen_damagedWhileTheAutopilotsThirdVoterIsDown_repairsWithoutARestart(
      Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster(o -> o.size(2).config(c -> c.voters(3)));
    cluster.awaitHealthy();
    ReplicatedStore store = cluster.member("a").store();
    store.cluster().transferLeadership(MemberId.of("a"));
    simulation.sleep(TABLE_FLUSH);
    SimulatedMember d = cluster.join("d", config -> config);
    while (store.cluster().members().stream().filter(Member::voter).count() < 3) {
      simulation.sleep(Duration.ofMillis(10));
    }
    store.kv().put("k", "newest");
    SimulatedMember b = cluster.member("b");
    Internals.crash(b, /* losesPower= */ false);
    d.stop();
    simulation.sleep(Duration.ofSeconds(5)); // until a has stepped down
    new DataFiles(simulation, b).delete("log/CURRENT");
    b.restart();
    simulation.sleep(Duration.ofSeconds(70));

    d.restart();
    simulation.sleep(TIMEOUT);

    assertThat(b.store().monitoring().repairs()).isOne();
    assertThat(b.store().kv().get("k").utf8()).isEqualTo("newest");
  }

  @Test
  void reopen_damagedAmongTwoPeersAndALearner_stops(Simulation simulation) {
    SimulatedCluster cluster = twoVoters(simulation, 2);
    String address = cluster.join("d", config -> config).address();
    cluster.member("a").store().cluster().membership().addLearner(MemberId.of("d"), address);

    assertStopsIfDamaged(simulation, cluster.member("b"));
  }

  @Test
  void reopen_damagedAfterShrinkingToTwoVoters_stops(Simulation simulation) {
    assertStopsIfDamaged(simulation, twoVoters(simulation, 3).member("b"));
  }

  private static void assertStopsIfDamaged(Simulation simulation, SimulatedMember member) {
    simulation.sleep(TABLE_FLUSH);
    restartDamaged(simulation, member);

    assertThatThrownBy(member::store)
        .isInstanceOf(ProcessDownException.class)
        .hasMessageContaining("the Raft log is missing");
  }

  @Test
  void reopen_truncationOfAConflictingEntryFailed_reportsNoLostData(Simulation simulation) {
    simulation.checkInvariants();
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember deposed = cluster.leader();
    ReplicatedStore store = deposed.store();
    Term term = store.status().term();
    simulation.network().isolate(deposed);
    var _ = store.async().kv().put("k", "never committed");
    simulation.sleep(Duration.ofSeconds(10));
    simulation.network().heal();
    Duration delay = Duration.ofMillis(50);
    cluster.members().forEach(other -> simulation.network().delay(deposed, other, delay, delay));
    // The first sync is that of the new term, and the next one that of the truncation.
    while (store.status().term().equals(term)) {
      simulation.sleep(Duration.ofMillis(10));
    }
    simulation.sleep(Duration.ofMillis(20));
    deposed.disk().failOneSync(Duration.ofSeconds(3));
    simulation.sleep(Duration.ofMillis(300));
    // A new leader's probe matches the entries in memory, and so advances the commit index.
    SimulatedMember leader = cluster.leader();
    SimulatedMember third =
        cluster.members().stream().filter(m -> m != deposed && m != leader).findAny().orElseThrow();
    leader.store().cluster().transferLeadership(MemberId.of(third.name()));
    simulation.sleep(Duration.ofSeconds(3));
    deposed.stop();

    cluster.heal();

    cluster.awaitHealthy();
    assertThat(deposed.store().status().alarms()).isEmpty();
  }

  @Test
  void repair_stateOfAFounderWhosePeersAreAllReplaced_asksTheLeader(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember a = cluster.member("a");
    Map.of("b", "d", "c", "e").entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(pair -> {
          cluster.retire(cluster.member(pair.getKey()));
          SimulatedMember added = cluster.join(pair.getValue(), config -> config);
          simulation.sleep(Duration.ofSeconds(3));
          a.store()
              .cluster()
              .membership()
              .replace(
                  MemberId.of(pair.getKey()), MemberId.of(added.name()), added.address(), TIMEOUT);
          cluster.awaitHealthy();
        });

    assertRepairsItself(simulation, cluster, a);
  }

  @Test
  void repair_stateOfAMemberThatJoinedByDiscovery_asksTheLeader(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember d = addLearnerByDiscovery(cluster);
    cluster.awaitHealthy();

    assertRepairsItself(simulation, cluster, d);
  }

  @Test
  void replacedDirectory_withoutATableOrContacts_repairsItself(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember d = addLearnerByDiscovery(cluster);
    while (d.store().status().appliedIndex() < 3) {
      simulation.sleep(Duration.ofMillis(1));
    }
    d.kill(); // Before its table is flushed.

    d.disk().takeSnapshot();
    d.disk().lose();
    cluster.awaitHealthy();
    d.stop();
    d.disk().rollBack();

    cluster.awaitHealthy();

    assertThat(d.store().monitoring().repairs()).isEqualTo(1);
  }

  @Test
  void deletedDirectory_closedRightAfterAWriteFails_savesTheData(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.size(1).config(c -> c.snapshotEntries(5).electionTimeout(Duration.ofSeconds(2))));
    SimulatedMember member = cluster.leader();
    simulation.sleep(Duration.ofSeconds(3));
    new DataFiles(simulation, member).delete("");

    for (int i = 0; i < 100 && member.store().status().failure().isEmpty(); i++) {
      var _ = member.store().async().kv().put("k", "v");
      simulation.sleep(Duration.ofMillis(5));
    }
    member.stop();

    assertThat(member.dataDirectory().resolve("kept")).isNotEmptyDirectory();
  }

  @Test
  void replacedDirectory_nameWasForgottenMeanwhile_repairsItselfAndRejoins(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(
            o -> o.config(c -> c.voters(3).autopilotGracePeriod(Duration.ofSeconds(2))));
    SimulatedMember d = cluster.join("d", config -> config);
    cluster.awaitHealthy();
    d.stop();
    d.disk().takeSnapshot();
    d.disk().lose();
    cluster.awaitHealthy();
    d.stop();
    simulation.sleep(Duration.ofSeconds(10));
    assertThat(cluster.leader().store().cluster().members()).hasSize(3);
    d.disk().rollBack();

    cluster.awaitHealthy();

    assertThat(d.store().monitoring().repairs()).isEqualTo(1);
  }

  @Test
  void deletedDirectory_ofAForgottenMemberThatKnowsNoName_repairsItself(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(
            o -> o.config(c -> c.voters(3).autopilotGracePeriod(Duration.ofSeconds(2))));
    Discovery discovery =
        Discovery.of(
            cluster.members().stream().map(SimulatedMember::address).toArray(String[]::new));
    SimulatedMember d = cluster.join("d", config -> config.join().discover(discovery));
    cluster.awaitHealthy();
    d.stop();
    List.of("log", "state", "snapshot").forEach(new DataFiles(simulation, d)::delete);
    simulation.sleep(Duration.ofSeconds(10));
    assertThat(cluster.leader().store().cluster().members()).hasSize(3);

    cluster.awaitHealthy();

    assertThat(d.store().monitoring().repairs()).isEqualTo(1);
  }

  @Test
  void heal_memberIsRetiredMeanwhile_doesNotRestartIt(Simulation simulation)
      throws InterruptedException {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember a = cluster.member("a");
    SimulatedMember c = cluster.member("c");
    a.disk().fill();
    while (a.store().status().failure().isEmpty()) {
      var _ = c.store().async().kv().put("k", "v");
      simulation.sleep(Duration.ofMillis(100));
    }
    Thread operator =
        new Thread(() -> {
          simulation.sleep(Duration.ofNanos(1_000));
          cluster.retire(c);
        });

    operator.start();
    cluster.heal();
    operator.join();

    assertThat(c.isUp()).isFalse();
  }

  @Test
  void logManifest_isCutBeforeTheConfigurationFamily_neverLeadsAlone(Simulation simulation)
      throws IOException {
    SimulatedCluster cluster = simulation.cluster(o -> o.size(1));
    SimulatedMember a = cluster.member("a");
    for (String name : List.of("b", "c")) {
      a.store()
          .cluster()
          .membership()
          .add(MemberId.of(name), cluster.join(name, config -> config).address(), TIMEOUT);
    }
    simulation.sleep(Duration.ofSeconds(2));
    a.kill();
    Path log = a.dataDirectory().resolve("log");
    Path manifest = log.resolve(Files.readString(log.resolve("CURRENT")).strip());
    byte[] content = Files.readAllBytes(manifest);
    int family = new String(content, StandardCharsets.ISO_8859_1).indexOf("Configuration");
    Files.write(manifest, Arrays.copyOf(content, family));
    Internals.onDamaged(a);

    cluster.awaitHealthy();

    assertThat(a.store().monitoring().repairs()).isEqualTo(1);
  }

  private static SimulatedMember addLearnerByDiscovery(SimulatedCluster cluster) {
    Discovery discovery =
        Discovery.of(
            cluster.members().stream().map(SimulatedMember::address).toArray(String[]::new));
    SimulatedMember d = cluster.join("d", config -> config.join().discover(discovery));
    cluster.leader().store().cluster().membership().addLearner(MemberId.of("d"), d.address());
    return d;
  }

  private static void assertRepairsItself(
      Simulation simulation, SimulatedCluster cluster, SimulatedMember member) {
    member.store().kv().put("k", "v");
    member.stop();
    new DataFiles(simulation, member).delete("state/db/CURRENT");

    cluster.awaitHealthy();

    assertThat(member.store().kv().get("k").utf8()).isEqualTo("v");
  }

  @Test
  void repair_storedTableIsFromDuringAReadmission_countsThatVoter(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember a = cluster.member("a");
    SimulatedMember c = cluster.member("c");
    c.stop();
    c.disk().lose();
    c.disk().slowDown(Duration.ofMillis(300));
    c.restart();
    while (a.store().cluster().members().stream().allMatch(Member::voter)) {
      simulation.sleep(Duration.ofMillis(5));
    }
    a.stop();
    a.disk().takeSnapshot();
    cluster.heal();
    cluster.awaitHealthy();
    simulation.sleep(Duration.ofSeconds(5));
    a.stop();
    a.disk().rollBack();
    new DataFiles(simulation, a).delete("log/CURRENT");

    cluster.awaitHealthy();

    assertThat(a.store().monitoring().repairs()).isEqualTo(1);
  }
}
