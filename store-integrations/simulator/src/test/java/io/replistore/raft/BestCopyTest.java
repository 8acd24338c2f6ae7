package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.BackupFolder;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No automatic step of a bootstrap, restore or recovery gives up the best copy of the data. */
@Simulated(seeds = 1)
@NeedsProcesses
class BestCopyTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final List<String> VOTERS = List.of("a", "b", "c");

  @TempDir Path root;
  private final Map<String, ReplicatedStore> open = new HashMap<>();
  private TcpCluster names;
  private String learnerAddress;
  private UnaryOperator<RaftStoreConfig.Builder> options = config -> config;

  @BeforeEach
  void bootstrap() {
    names = new TcpCluster(root, 3, config -> config.requestTimeout(Duration.ofSeconds(5)));
    learnerAddress = "127.0.0.1:" + TcpCluster.freePorts(1).get(0);
    VOTERS.forEach(this::start);
    put("a", "open");
    VOTERS.forEach(name -> awaitOrder(name, "open"));
  }

  @AfterEach
  void close() {
    open.values().forEach(ReplicatedStore::close);
  }

  private void start(String name) {
    open.put(name, RaftStore.open(options.apply(names.config(name)).build()));
  }

  private void startLearner() {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName(names.config("a").build().clusterName())
            .self("learner", learnerAddress)
            .join("a=" + names.address("a"))
            .dataDirectory(root.resolve("learner"));
    open.put("learner", RaftStore.open(config.build()));
  }

  private void stop(String name) {
    open.remove(name).close();
  }

  private void loseDisk(String name) throws IOException {
    stop(name);
    TestFiles.deleteAll(root.resolve(name));
  }

  private void put(String name, String order) {
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .until(() -> open.get(name).kv().put("order", order) != null);
  }

  private void awaitOrder(String name, String order) {
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(open.get(name).kv().get("order").utf8()).isEqualTo(order));
  }

  private String awaitReason(String name, String part) {
    return await()
        .atMost(LONG)
        .until(() -> open.get(name).cluster().localHealth().reason(), text -> text.contains(part));
  }

  /** Makes a backup, and sets {@code restoreFrom} for later starts. */
  private void backUp() throws IOException {
    BackupFolder target = new BackupFolder(Files.createDirectory(root.resolve("backups")));
    String leader = open.get("a").cluster().leader().orElseThrow().name();
    try (ScheduledBackups schedule =
        open.get(leader).maintenance().scheduleBackups(target, o -> o.every(Duration.ofHours(1)))) {
      await().atMost(LONG).until(() -> schedule.status().made() > 0);
    }
    options = config -> config.restoreFrom(target);
  }

  /** Starts b and c without their volumes, and returns the value that a then advises. */
  private String detachVolumes() throws IOException {
    for (String name : List.of("b", "c")) {
      stop(name);
      Files.move(root.resolve(name), root.resolve("volume-" + name));
    }
    start("b");
    start("c");
    return awaitReason("a", "forceNewCluster=")
        .replaceAll("(?s).*forceNewCluster=(a:\\w+:\\d+).*", "$1");
  }

  @Test
  void forceNewCluster_leftSetAndItsMemberStartsFirst_rejoinsTheOneCluster() throws IOException {
    String point = detachVolumes();
    stop("a");
    options = config -> config.forceNewCluster(point);
    for (String name : List.of("b", "c")) {
      loseDisk(name);
      Files.move(root.resolve("volume-" + name), root.resolve(name));
    }
    List.of("b", "c").forEach(this::start);
    put("b", "paid");
    List.of("b", "c").forEach(this::stop);

    VOTERS.forEach(this::start);

    awaitOrder("a", "paid");
    assertThat(root.resolve("a/before-recovery")).doesNotExist();
  }

  @Test
  void forceNewCluster_emptyMembersStartSecondsLater_recovers() throws Exception {
    String point = detachVolumes();
    VOTERS.forEach(this::stop);
    options = config -> config.forceNewCluster(point);
    RaftStoreConfig survivor = options.apply(names.config("a")).build();
    CompletableFuture<ReplicatedStore> opening =
        CompletableFuture.supplyAsync(
            () -> RaftStore.open(survivor), task -> new Thread(task).start());
    await().during(Duration.ofSeconds(5)).until(() -> !opening.isDone());

    List.of("b", "c").forEach(this::start);
    open.put("a", opening.get());

    VOTERS.forEach(name -> awaitOrder(name, "open"));
  }

  @Test
  void emptyMemberWaitsToJoin_persistsNoDecision() throws IOException {
    detachVolumes();
    awaitReason("b", "waiting for a leader to admit it");

    stop("b");

    assertThat(root.resolve("b/IDENTITY")).content().doesNotContain("incarnation", "offered");
  }

  @Test
  void restoreFrom_disksAreLostSecondsApart_restoresWithoutARestart() throws IOException {
    backUp();
    loseDisk("b");
    loseDisk("c");
    List.of("b", "c").forEach(this::start);
    List.of("b", "c").forEach(name -> awaitReason(name, "admit"));

    loseDisk("a");
    await()
        .during(Duration.ofSeconds(30))
        .atMost(LONG)
        .until(() -> open.get("b").cluster().leader().isEmpty());
    start("a");

    VOTERS.forEach(name -> awaitOrder(name, "open"));
  }

  @Test
  void restoreFrom_votersMissTheLearner_itKeepsItsNewerData() throws IOException {
    startLearner();
    open.get("a").cluster().membership().addLearner(MemberId.of("learner"), learnerAddress);
    backUp();
    put("a", "paid");
    awaitOrder("learner", "paid");
    long revision = open.get("learner").status().revision().value();
    stop("learner");
    for (String name : VOTERS) {
      loseDisk(name);
    }
    VOTERS.forEach(this::start);
    awaitOrder("a", "open");

    startLearner();

    ReplicatedStore learner = open.get("learner");
    await()
        .during(Duration.ofSeconds(30))
        .atMost(LONG)
        .until(() -> learner.kv().get("order", o -> o.serializable()).utf8().equals("paid"));
    assertThat(learner.cluster().isReady()).isFalse();
    assertThat(awaitReason("learner", "different cluster ID"))
        .contains("revision " + revision + " in " + root.resolve("learner"));
  }

  @Test
  void restore_learnerOfTheOldClusterKeepsRunning_theVotersElectALeader() throws IOException {
    startLearner();
    open.get("a").cluster().membership().addLearner(MemberId.of("learner"), learnerAddress);
    awaitOrder("learner", "open");
    Path backup = root.resolve("backup");
    open.get("a").maintenance().backup(backup);
    for (String name : VOTERS) {
      loseDisk(name);
      RaftRecovery.restore(names.config(name).build(), backup);
    }

    start("a");
    start("b");

    put("a", "restored");
    start("c");
    await().atMost(LONG).until(() -> Files.exists(root.resolve("learner/kept")));
  }

  @Test
  void twoVotersAreDamaged_theIntactOneNamesThemAndCanBeRecovered() throws IOException {
    VOTERS.forEach(this::stop);
    Files.writeString(root.resolve("b/IDENTITY"), "garbage");
    Files.delete(root.resolve("c/meta/vote"));
    VOTERS.forEach(this::start);

    assertThat(awaitReason("a", "[b, c] damaged"))
        .contains("replistore recover")
        .doesNotContain("CPU");
    assertThat(open.get("a").cluster().localHealth().state()).isEqualTo("NO_QUORUM");
    assertThat(awaitReason("b", "[b, c] damaged")).doesNotContain("has no data");
    assertThatThrownBy(() -> open.get("a").kv().get("order"))
        .isInstanceOf(NoLeaderException.class)
        .hasMessageContaining("[b, c] damaged");

    stop("b");
    assertThat(RaftRecovery.summarize(root.resolve("b")).revision())
        .isEqualTo(open.get("a").status().revision());
    start("b");
    stop("a");
    assertThat(
            RaftRecovery.forceNewCluster(names.config("a").build(), root.resolve("a")).findings())
        .anyMatch(finding -> finding.contains("voter b") && finding.contains("is damaged"));
    start("a");

    awaitOrder("a", "open");
    assertThat(root.resolve("b/damaged")).as("may hold later writes").doesNotExist();
  }

  @Test
  void survivorRestarts_besideVotersThatItHasForgotten_stopsAndKeepsItsWrites() throws IOException {
    List<String> damaged = List.of("b", "c");
    VOTERS.forEach(this::stop);
    options = config -> config.voters(3).autopilotGracePeriod(Duration.ofSeconds(10));
    for (String name : damaged) {
      Files.delete(root.resolve(name + "/meta/vote"));
      start(name);
    }
    var _ = RaftRecovery.forceNewCluster(names.config("a").build(), root.resolve("a"));
    start("a");
    await().atMost(LONG).until(() -> open.get("a").cluster().members().size() == 1);
    put("a", "paid");

    stop("a");
    start("a");

    assertThat(awaitReason("a", "separately bootstrapped")).contains("stop all members");
    assertThat(open.get("a").cluster().isReady()).isFalse();

    VOTERS.forEach(this::stop);
    start("a");
    for (String name : damaged) {
      TestFiles.deleteAll(root.resolve(name));
      start(name);
      awaitOrder(name, "paid");
    }
  }
}
