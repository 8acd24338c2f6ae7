package io.replistore.simulator.campaign;

import io.replistore.simulator.Fault;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** One member's data is damaged, lost or rolled back, under load and other faults. */
@Tag("slow")
class SelfRepairCampaignTest {
  private static final int VOTERS = 3;

  /** The files that a member reads. RocksDB's text logs differ from run to run. */
  private static final String DATA_FILES =
      "IDENTITY|meta/.*|(log|state|snapshot)/(.*/)?(CURRENT|MANIFEST-.*|.*\\.sst|.*\\.log|.*meta)";

  private Simulation simulation;
  private Random random;
  private SimulatedCluster cluster;
  private ClusterOperator operator;
  private SimulatedMember victim;

  @Simulated(seeds = 3)
  void oneBadDisk_losesNoWriteAndEndsHealthy(Simulation started) {
    simulation = started;
    random = simulation.random();
    WriteLedger ledger = new WriteLedger(simulation);
    long entries = random.nextBoolean() ? 25 : 100_000;
    cluster =
        simulation.cluster(o -> o.config(c -> c.snapshotEntries(entries)).application(ledger::run));
    operator = new ClusterOperator(simulation, cluster);
    victim = random.nextBoolean() ? cluster.leader() : operator.pick(cluster.members());

    switch (random.nextInt(6)) {
      case 0 -> rollBack();
      case 1 -> rollBackToReplacedIncarnation();
      default -> operator.duringFaults(Duration.ofSeconds(11), this::damageRepeatedly);
    }

    operator.verify(ledger, VOTERS);
  }

  /** A member that forgets its votes is only safe under the conditions that the fault ensures. */
  private void rollBack() {
    cluster.injectFaults(Duration.ofSeconds(3), Fault.ROLLED_BACK_DISK);
    cluster.injectFaults(Duration.ofSeconds(8), ClusterOperator.TRANSIENT_FAULTS);
  }

  private void rollBackToReplacedIncarnation() {
    victim.kill();
    victim.disk().takeSnapshot();
    victim.disk().lose();
    cluster.awaitHealthy();
    operator.inTime(() -> operator.awaitVoters(VOTERS));
    cluster.awaitHealthy();
    operator.duringFaults(
        Duration.ofSeconds(10),
        () -> {
          operator.sleepUpTo(Duration.ofSeconds(5));
          whileDown(victim.disk()::rollBack);
        });
  }

  /** Three times, since a member stops after more repairs. Some hit a repair in progress. */
  private void damageRepeatedly() {
    for (int i = 0; i < 3; i++) {
      operator.sleepUpTo(Duration.ofSeconds(5));
      whileDown(random.nextInt(4) == 0 ? victim.disk()::lose : this::damageFile);
    }
  }

  private void whileDown(Runnable damage) {
    if (random.nextBoolean()) {
      victim.stop();
    }
    while (victim.isUp()) {
      victim.kill();
    }
    damage.run();
    victim.restart();
  }

  private void damageFile() {
    try {
      List<String> names = dataFiles();
      if (!names.isEmpty()) {
        damage(operator.pick(names));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> dataFiles() throws IOException {
    Path root = victim.dataDirectory();
    if (!Files.exists(root)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.walk(root)) {
      return paths
          .filter(path -> Files.isRegularFile(path) && path.toFile().length() > 0)
          .map(path -> root.relativize(path).toString().replace('\\', '/'))
          .filter(name -> name.matches(DATA_FILES))
          .sorted()
          .toList();
    }
  }

  private void damage(String name) throws IOException {
    Path path = victim.dataDirectory().resolve(name);
    // A shorter write-ahead log is a rollback, which no member can detect by itself.
    int kind = name.endsWith(".log") ? 0 : random.nextInt(4);
    if (kind == 3) {
      simulation.note(name + " of " + victim + " is deleted");
      Files.delete(path);
      return;
    }
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      long position = (long) (random.nextDouble() * file.length());
      if (kind == 2) {
        simulation.note(name + " of " + victim + " is truncated");
        file.setLength(position);
      } else {
        simulation.note("a bit flips in " + name + " of " + victim);
        file.seek(position);
        int flipped = file.read() ^ (1 << random.nextInt(Byte.SIZE));
        file.seek(position);
        file.write(flipped);
      }
    }
  }
}
