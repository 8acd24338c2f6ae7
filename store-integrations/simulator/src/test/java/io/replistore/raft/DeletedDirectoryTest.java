package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.StorageException;
import io.replistore.core.Backup;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.internal.io.disk.KeptData;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Files of running members are deleted or replaced. */
@Simulated(seeds = 1)
@NeedsProcesses
class DeletedDirectoryTest {
  private static final Duration DETECTION = Duration.ofSeconds(3);

  private Simulation simulation;
  private SimulatedCluster cluster;
  private long revision;

  @BeforeEach
  void open() {
    simulation = Simulation.current();
    cluster = simulation.cluster();
    cluster.awaitHealthy();
    SimulatedMember leader = cluster.leader();
    revision = leader.call(() -> leader.store().kv().put("k", "v")).revision().value();
    simulation.sleep(Duration.ofSeconds(2));
  }

  @Test
  void oneDirectoryIsDeleted_memberStops_andIsRepairedAfterARestart() throws IOException {
    SimulatedMember member = cluster.leader();
    DurableFiles.deleteTree(member.dataDirectory());
    simulation.sleep(DETECTION);
    assertStoppedAndSaved(member);

    member.stop();
    member.restart();
    cluster.awaitHealthy();
    assertThat(member.call(() -> member.store().kv().get("k").exists())).isTrue();
    assertThat(new KeptData(member.dataDirectory()).list()).isNotEmpty();
  }

  /**
   * The leader that stops first hands over, and its successor can fail to write its vote before it
   * misses any file. That member keeps its first failure, so only its log names the backup.
   */
  @Test
  void allDirectoriesAreDeleted_eachSavesItsData_evenIfAWriteFailsFirst() throws IOException {
    for (SimulatedMember member : cluster.members()) {
      DurableFiles.deleteTree(member.dataDirectory());
    }
    simulation.sleep(DETECTION);

    for (SimulatedMember member : cluster.members()) {
      assertStoppedAndSaved(member, member.dataDirectory().toString());
    }
    assertNoEmptyClusterStarts();
  }

  @Test
  void allDirectoriesAreDeleted_eachSavesItsData_andNoEmptyClusterStarts() throws IOException {
    for (SimulatedMember member : cluster.members()) {
      simulation.network().isolate(member); // prevents the hand-over
      DurableFiles.deleteTree(member.dataDirectory());
    }
    simulation.sleep(DETECTION);
    for (SimulatedMember member : cluster.members()) {
      assertStoppedAndSaved(member);
    }
    simulation.network().heal();
    assertNoEmptyClusterStarts();
  }

  private void assertNoEmptyClusterStarts() {
    cluster.members().forEach(SimulatedMember::stop);
    cluster.members().forEach(SimulatedMember::restart);
    simulation.sleep(Duration.ofSeconds(20));
    for (SimulatedMember member : cluster.members()) {
      assertThat(member.call(() -> member.store().cluster().localHealth().state()))
          .isEqualTo("REPAIRING");
    }
  }

  @Test
  void singleFilesAreDeleted_membersStop() throws IOException {
    List<SimulatedMember> members = cluster.members();
    delete(members.get(0).dataDirectory().resolve("log"), "*.log");
    delete(members.get(1).dataDirectory().resolve("state/db"), "*.sst");
    delete(members.get(2).dataDirectory().resolve("meta"), "*");
    simulation.sleep(DETECTION);

    for (SimulatedMember member : members) {
      assertStoppedAndSaved(member);
    }
  }

  @Test
  void directoryIsReplacedByACopy_memberStops_andLeavesItsIdentityAlone() throws IOException {
    SimulatedMember member = cluster.leader();
    Path root = member.dataDirectory();
    Path moved = Files.move(root, root.resolveSibling("moved-" + member.name()));
    try (Stream<Path> paths = Files.walk(moved)) {
      for (Path path : paths.sorted().toList()) {
        Files.copy(path, root.resolve(moved.relativize(path)));
      }
    }
    String identity = Files.readString(root.resolve("IDENTITY"));
    simulation.sleep(DETECTION);
    assertStoppedAndSaved(member);

    member.stop();
    assertThat(Files.readString(root.resolve("IDENTITY"))).isEqualTo(identity);
  }

  private static void delete(Path directory, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  private Path backupOf(SimulatedMember member) {
    return member.dataDirectory().resolve("kept/1-revision-" + revision + "/rescued.backup");
  }

  private void assertStoppedAndSaved(SimulatedMember member) {
    assertStoppedAndSaved(member, "revision " + revision, backupOf(member).toString());
  }

  private void assertStoppedAndSaved(SimulatedMember member, String... inFailure) {
    assertThatThrownBy(() -> member.call(() -> member.store().kv().put("later", "v")))
        .isInstanceOf(StorageException.class)
        .hasMessageContainingAll(inFailure);
    assertThat(member.call(() -> member.store().cluster().localHealth().healthy())).isFalse();
    assertThat(Backup.open(backupOf(member)).header().revision().value()).isEqualTo(revision);
  }
}
