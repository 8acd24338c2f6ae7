package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.worker.Outcome;
import io.replistore.simulator.worker.WorkerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What an application logs with the default logging configuration. Members warn about whatever is
 * slow, so only simulated time gives the same lines on a busy machine.
 */
@NeedsProcesses
class ClusterLogTest {
  private static final long SEED = Long.getLong("replistore.seed", 1);

  private static WorkerProcess worker;

  /** Run by the tests below, in their own worker. */
  static final class Scenarios {
    /** A member logs a new leader in its next control round. */
    private static final Duration ROUND_MAX = Duration.ofSeconds(2);

    @Simulated
    void failover(Simulation simulation) {
      try (TestCluster cluster = TestCluster.open()) {
        TestMember leader = cluster.leader();
        leader.store().kv().put("k", "v");
        simulation.sleep(ROUND_MAX);
        leader.stop();
        cluster.leaderOtherThan(leader).store().kv().put("k", "w");
        simulation.sleep(ROUND_MAX);
      }
    }

    @Simulated
    void newClusters(@TempDir Path directory) {
      TestCluster.open().close();
      TestCluster.open(o -> o.size(1)).close();
      TestCluster.open(o -> o.size(5)).close();
      TestCluster.open(o -> o.directory(directory)).close();
      TestCluster.open(o -> o.directory(directory)).close();
    }

    @Simulated
    void majorityOfDisksLost(Simulation simulation) {
      try (TestCluster cluster = TestCluster.open()) {
        List<TestMember> lost = cluster.members().subList(0, 2);
        cluster.members().forEach(TestMember::kill);
        lost.forEach(TestMember::loseDisk);
        lost.forEach(TestMember::restart);
        simulation.sleep(Duration.ofSeconds(15));
      }
    }

    @Simulated
    void allDisksLost(Simulation simulation) {
      for (int size : List.of(1, 3)) {
        try (TestCluster cluster = TestCluster.open(o -> o.size(size))) {
          cluster.members().forEach(TestMember::kill);
          cluster.members().forEach(TestMember::loseDisk);
          cluster.members().forEach(TestMember::restart);
          simulation.note(cluster.leader() + " leads");
        }
      }
    }
  }

  /** A worker inherits the system properties, with which the build lowers the log level. */
  @BeforeAll
  static void startWorker() {
    Properties usual = (Properties) System.getProperties().clone();
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "info");
    System.setProperty("org.slf4j.simpleLogger.log.io.replistore.raft.shaded", "info");
    try {
      worker = new WorkerProcess();
    } finally {
      System.setProperties(usual);
    }
  }

  @AfterAll
  static void stopWorker() {
    worker.close();
  }

  @Test
  void log_startFailoverAndShutdown_hasOneLinePerEvent() {
    List<String> lines = logOf("failover", Simulation.class);

    String bootstrap =
        "INFO io.replistore.raft.internal.control.bootstrap.NodeLauncher - bootstrapping a new cluster";
    assertThat(lines).filteredOn(line -> line.contains(bootstrap)).hasSize(3);
    assertThat(lines)
        .filteredOn(line -> !line.contains(bootstrap))
        .allSatisfy(line ->
            assertThat(line)
                .matches(
                    ".* INFO io\\.replistore\\.raft\\.[\\w.]+ -"
                        + " (store opened|leader elected|store closed) store=\\S+ member=.*"));
    assertThat(lines).filteredOn(line -> line.contains("store opened")).hasSize(3);
    assertThat(lines).filteredOn(line -> line.contains("leader elected")).hasSize(5);
    assertThat(lines).filteredOn(line -> line.contains("store closed")).hasSize(3);
  }

  @Test
  void log_newTestClusters_hasNoWarning() {
    List<String> lines = logOf("newClusters", Path.class);

    assertThat(lines).filteredOn(line -> !line.contains("] INFO ")).isEmpty();
    assertThat(lines).filteredOn(line -> line.contains("store opened")).hasSize(3 + 1 + 5 + 3 + 3);
  }

  @Test
  void log_bootstrapAfterLostDisks_warns() {
    assertThat(logOf("allDisksLost", Simulation.class))
        .filteredOn(line -> line.contains("] WARN "))
        .anyMatch(line -> line.contains("bootstrapping a cluster of one member"))
        .anyMatch(line -> line.contains("bootstrapping a new, EMPTY cluster"));
  }

  @Test
  void log_initialMemberIsMissing_namesIt() {
    assertThat(logOf("majorityOfDisksLost", Simulation.class))
        .filteredOn(line -> line.contains("] WARN "))
        .anyMatch(line -> line.contains("waiting for [c]"))
        .noneMatch(line -> line.contains("bootstrapping"));
  }

  private static List<String> logOf(String scenario, Class<?> parameter) {
    String id =
        "[engine:junit-jupiter]/[class:%s]/[method:%s(%s)]"
            .formatted(Scenarios.class.getName(), scenario, parameter.getName());
    Outcome outcome = worker.run(id, SEED, 30);
    assertThat(outcome.failure()).isNull();
    return outcome.output().lines().toList();
  }
}
