package io.replistore.raft.internal.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.RaftRecovery;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.device.World;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Drives the real member c through every arrow of the life cycle's diagram. */
@NeedsProcesses
class LifecyclePathsTest {
  private static final Path MANUAL = Path.of("../../docs/internals/membership.md");
  private static final String ACTIVE = "(OPENING|DECIDING|BOOTSTRAPPING|JOINING|RUNNING)";
  private static final String SUSPENDED = "(DAMAGED|OBSOLETE|DISK_FULL|RECOVERING)";
  private static final String REJOINED =
      " REOPEN OPENING JOIN JOINING SETTLE RUNNING RESUME RUNNING";
  private static final String REOPENED = " REOPEN OPENING FIND_DATA RUNNING RESUME RUNNING";

  private final List<String> taken = new ArrayList<>();
  private Optional<String> recoveryPoint = Optional.empty();
  private SimulatedCluster cluster;
  private SimulatedMember a;
  private SimulatedMember b;
  private SimulatedMember c;

  /** The exact path of c in a scenario: states and events in turn, one string for each start. */
  @Retention(RetentionPolicy.RUNTIME)
  private @interface Takes {
    String[] value();
  }

  private static List<String> transitions(Takes paths) {
    List<String> transitions = new ArrayList<>();
    for (String path : paths.value()) {
      List<String> words = List.of(path.split(" ", -1));
      for (int i = 0; i + 1 < words.size(); i += 2) {
        transitions.add(String.join(" ", words.subList(i, i + 3)));
      }
    }
    return transitions;
  }

  @AfterEach
  void assertPath(TestInfo test) {
    test.getTestMethod()
        .map(method -> method.getAnnotation(Takes.class))
        .ifPresent(paths -> assertThat(taken).containsExactlyElementsOf(transitions(paths)));
  }

  @Test
  void scenarios_coverEveryArrowOfTheDiagram() throws IOException {
    List<String> covered =
        Stream.of(getClass().getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(Simulated.class))
            .flatMap(method -> transitions(method.getAnnotation(Takes.class)).stream())
            .toList();
    Stream<String> arrows =
        Pattern.compile("(\\w+) --> (\\w+): ([A-Z_]+)")
            .matcher(Files.readString(MANUAL))
            .results()
            .map(arrow -> arrow.group(1) + " " + arrow.group(3) + " " + arrow.group(2))
            .map(arrow -> arrow.replace("Active", ACTIVE).replace("Suspended", SUSPENDED));

    assertThat(arrows)
        .isNotEmpty()
        .allMatch(arrow -> covered.stream().anyMatch(one -> one.matches(arrow)));
  }

  @Simulated(seeds = 1)
  @Takes({"OPENING BOOTSTRAP BOOTSTRAPPING SETTLE RUNNING CLOSE CLOSED"})
  void killedBeforeItsFirstFlush_settlesOnItsLog() {
    open();
    c.kill();
    c.restart();
    assertServes();

    close();
    assertRejects(StoreClosedException.class);
  }

  @Simulated(seeds = 1)
  @Takes(
      "OPENING FIND_EMPTY DECIDING BOOTSTRAP BOOTSTRAPPING WITHDRAW DECIDING JOIN JOINING"
          + " WITHDRAW DECIDING BOOTSTRAP BOOTSTRAPPING SETTLE RUNNING")
  void peerWithDataAppearsAndLosesIt_decidesAgainEachTime() {
    open();
    restartEmpty(a); // Only data of a later incarnation cannot come from the new bootstrap.
    cluster.awaitHealthy();
    a.stop();
    a.disk().takeSnapshot();
    restartEmpty(a, b, c);
    awaitEvent("BOOTSTRAP");
    List.of(a, b).forEach(SimulatedMember::kill);
    a.disk().rollBack();
    a.restart();
    awaitEvent("JOIN");
    assertThatThrownBy(() -> c.store().kv().get("k")).isInstanceOf(NoLeaderException.class);
    assertLive();

    restartEmpty(a, b);
    cluster.awaitHealthy();
    awaitEvent("SETTLE");
    assertThat(c.store().kv().get("k").exists()).isFalse();
  }

  @Simulated(seeds = 1)
  @Takes({
    "RUNNING CLOSE CLOSED",
    "OPENING FIND_DATA RUNNING DAMAGE DAMAGED OVERDUE DAMAGED" + REJOINED
  })
  void damagedWithoutAMajority_failsLivenessUntilItIsRepaired() throws IOException {
    open();
    c.stop();
    damage();
    assertRepairWaitsForAMajority();
  }

  @Simulated(seeds = 1)
  @Takes({
    "RUNNING CLOSE CLOSED",
    "OPENING FIND_EMPTY DECIDING JOIN JOINING SETTLE RUNNING",
    "OPENING FIND_DATA RUNNING REPLACE OBSOLETE OVERDUE OBSOLETE" + REJOINED
  })
  void obsoleteWithoutAMajority_failsLivenessUntilItIsRepaired() {
    open();
    returnToAnObsoleteDirectory();
    assertRepairWaitsForAMajority();
  }

  @Simulated(seeds = 1)
  @Takes({
    "RUNNING CLOSE CLOSED",
    "OPENING FIND_EMPTY DECIDING JOIN JOINING SETTLE RUNNING",
    "OPENING FIND_DATA RUNNING DAMAGE DAMAGED REPLACE OBSOLETE CLOSE CLOSED"
  })
  void damagedAndObsolete_reportsTheDamageUntilItIsClosed() throws IOException {
    open();
    returnToAnObsoleteDirectory();
    damage();
    b.kill();
    c.restart();
    awaitEvent("REPLACE");
    assertRejects(UnavailableException.class);
    assertThatThrownBy(() -> c.store().kv().get("k")).hasCauseInstanceOf(CorruptionException.class);

    close();
    assertRejects(StoreClosedException.class);
  }

  @Simulated(seeds = 1)
  @Takes({"RUNNING CLOSE CLOSED", "OPENING FIND_DATA RUNNING FILL_DISK DISK_FULL" + REOPENED})
  void fullDisk_servesOnlyOnceItHasCaughtUp(Simulation simulation) {
    open();
    c.stop(); // Flushes the state, so that it reopens with data.
    c.restart();
    assertServes();
    fillDisk();
    a.store().kv().put("missed", "v");

    simulation.network().isolate(c);
    c.disk().heal();
    awaitEvent("REOPEN");
    simulation.sleep(Duration.ofSeconds(15));
    assertRejects(UnavailableException.class);
    assertLive();

    simulation.network().heal();
    awaitEvent("RESUME");
    assertThat(c.store().kv().get("missed", o -> o.serializable()).exists()).isTrue();
    assertServes();
  }

  @Simulated(seeds = 1)
  @Takes("RUNNING FILL_DISK DISK_FULL ABORT STOPPED")
  void dataIsDeletedFromAFullDisk_stops() throws IOException {
    open();
    fillDisk();
    DurableFiles.deleteTree(c.dataDirectory());
    c.disk().heal();
    awaitEvent("ABORT");
    assertStopped(StorageException.class);
  }

  @Simulated(seeds = 1)
  @Takes({"RUNNING CLOSE CLOSED", "OPENING FIND_DATA RUNNING FORCE RECOVERING" + REJOINED})
  void forceNewCluster_servesItsData() {
    open();
    loseMajorityAndSetRecoveryPoint();
    c.restart();
    assertServes();
  }

  @Simulated(seeds = 1)
  @Takes({
    "RUNNING CLOSE CLOSED",
    "OPENING FIND_DATA RUNNING DAMAGE DAMAGED FORCE RECOVERING" + REJOINED
  })
  void forceNewCluster_damaged_servesItsData() throws IOException {
    open();
    loseMajorityAndSetRecoveryPoint();
    damage();
    c.restart();
    assertServes();
  }

  @Simulated(seeds = 1)
  @Takes("RUNNING FAIL STOPPED CLOSE CLOSED")
  void failedSync_stops() {
    open();
    c.disk().failOneSync(Duration.ZERO);
    var _ = a.store().async().kv().put("other", "v");
    awaitEvent("FAIL");
    assertStopped(StorageException.class);
    c.stop();
  }

  @Simulated(seeds = 1)
  @Takes("RUNNING ABORT STOPPED")
  void removal_stops() {
    open();
    a.store().cluster().membership().remove(MemberId.of("c"));
    awaitEvent("ABORT");
    assertStopped(MemberRemovedException.class);
  }

  /** The path begins once the cluster is running. */
  private void open() {
    World.current().listenToLifecycles(this::onTransition);
    cluster =
        Simulation.current()
            .cluster(
                o -> o.config(config -> recoveryPoint.map(config::forceNewCluster).orElse(config)));
    a = cluster.member("a");
    b = cluster.member("b");
    c = cluster.member("c");
    c.store().kv().put("k", "v");
    awaitEvent("SETTLE");
    taken.clear();
  }

  private void onTransition(String process, String transition) {
    // OVERDUE repeats with each poll, and a recovery opens temporary members to read the data.
    boolean isRepeated = transition.contains("OVERDUE") && taken.contains(transition);
    boolean isTemporary = isIn("RECOVERING") && !transition.startsWith("RECOVERING");
    if (process.equals("c") && !isRepeated && !isTemporary) {
      taken.add(transition);
    }
  }

  private boolean isIn(String state) {
    return !taken.isEmpty() && taken.get(taken.size() - 1).endsWith(state);
  }

  /** Closes the store in its process, which stays up. */
  private void close() {
    var _ =
        c.call(() -> {
          c.store().close();
          return true;
        });
  }

  private void awaitEvent(String event) {
    await(event)
        .pollInterval(Duration.ofMillis(event.equals("OVERDUE") ? 500 : 2))
        .atMost(Duration.ofMinutes(2))
        .until(() -> String.join(",", taken), path -> path.contains(" " + event + " "));
  }

  private static void restartEmpty(SimulatedMember... members) {
    List.of(members).forEach(SimulatedMember::kill);
    List.of(members).forEach(member -> member.disk().lose());
    List.of(members).forEach(SimulatedMember::restart);
  }

  private void damage() throws IOException {
    Files.delete(c.dataDirectory().resolve("meta/vote"));
  }

  private void fillDisk() {
    c.disk().fill();
    var _ = a.store().async().kv().put("other", "v");
    awaitEvent("FILL_DISK");
    assertRejects(UnavailableException.class);
    assertThat(c.store().status().failure()).containsInstanceOf(StorageException.class);
  }

  private void returnToAnObsoleteDirectory() {
    c.stop();
    c.disk().takeSnapshot();
    restartEmpty(c);
    assertServes();
    await().until(() -> c.store().status().role() == Role.FOLLOWER);
    c.kill();
    c.disk().rollBack();
  }

  private void loseMajorityAndSetRecoveryPoint() {
    c.stop();
    restartEmpty(a, b);
    DirectorySummary data = RaftRecovery.summarize(c.dataDirectory());
    recoveryPoint = Optional.of("c:" + data.clusterId().orElseThrow() + ":" + data.lastIndex());
  }

  private void assertRepairWaitsForAMajority() {
    b.kill();
    c.restart();
    await().until(() -> c.store().cluster().localHealth().state().equals("REPAIRING"));
    assertRejects(UnavailableException.class);
    assertLive();

    awaitEvent("OVERDUE");
    assertRejects(UnavailableException.class);
    assertThat(c.store().status().failure()).isPresent();

    b.restart();
    assertServes();
    assertThat(c.store().monitoring().repairs()).isOne();
  }

  private void assertServes() {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> c.store().cluster().localHealth().healthy() && isIn("RUNNING"));
    assertThat(c.store().kv().get("k").utf8()).isEqualTo("v");
    c.store().kv().put("other", "v");
    assertLive();
  }

  private void assertLive() {
    assertThat(c.store().status().failure()).isEmpty();
  }

  private void assertRejects(Class<? extends StoreException> type) {
    assertThatThrownBy(() -> c.store().kv().get("k", o -> o.serializable())).isInstanceOf(type);
    assertThatThrownBy(() -> c.store().kv().put("k", "rejected")).isInstanceOf(type);
    assertThat(c.store().cluster().isReady()).isFalse();
  }

  private void assertStopped(Class<? extends StoreException> cause) {
    Simulation.current().sleep(Duration.ofSeconds(5));
    assertRejects(cause);
    assertThat(c.store().status().failure()).containsInstanceOf(cause);
  }
}
