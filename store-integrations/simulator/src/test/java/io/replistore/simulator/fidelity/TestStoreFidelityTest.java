package io.replistore.simulator.fidelity;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import io.replistore.core.PlantedBug;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.worker.Outcome;
import io.replistore.simulator.worker.WorkerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A {@code TestStore} must not be kinder than a cluster: the transcript of each script must equal
 * one that a simulated cluster produces. A cluster has races, such as a response that overtakes an
 * interrupt, so it may try several schedules. The test contains no expected outcome.
 *
 * <p>{@code -Dreplistore.seeds} sets the number of scripts, and {@code -Dreplistore.seed} the
 * first.
 */
@NeedsManySeeds
class TestStoreFidelityTest {
  /**
   * Between them, these have every fault, an outage that outlasts a TTL, and both cluster sizes.
   */
  private static final List<Long> DEFAULT_SCRIPTS = List.of(8L, 9L);

  private static final int SCHEDULES = 5;

  /** The transcripts of the cluster by simulation seed, which the planted differences reuse. */
  private static final Map<Long, List<String>> recorded = new HashMap<>();

  private static WorkerProcess worker;

  @BeforeAll
  static void startWorker() {
    worker = new WorkerProcess();
  }

  @AfterAll
  static void stopWorker() {
    worker.close();
    recorded.clear();
  }

  static LongStream scripts() {
    if (Long.getLong("replistore.seed") == null && Long.getLong("replistore.seeds") == null) {
      return DEFAULT_SCRIPTS.stream().mapToLong(script -> script);
    }
    long first = Long.getLong("replistore.seed", 1);
    return LongStream.range(first, first + Long.getLong("replistore.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void testStore_inAnyScript_doesWhatAClusterCan(long script) {
    assertMatchesCluster(script);
  }

  @Test
  void testStore_onSeveralThreadsAndInAFailover_doesWhatAClusterCan() {
    assertMatchesCluster(Script.CONCURRENT);
  }

  private static void assertMatchesCluster(long script) {
    List<String> actual = onTestStore(script);

    List<String> differences = new ArrayList<>();
    for (int schedule = 0; schedule < SCHEDULES; schedule++) {
      List<String> real = onCluster(script, schedule);
      if (real.equals(actual)) {
        return;
      }
      differences.add(firstDifference(actual, real));
    }
    throw new AssertionError(
        "no schedule matches script " + script + "\n" + String.join("\n\n", differences));
  }

  static Stream<PlantedBug> differences() {
    return Stream.of(
        planted(
            "a disconnected instance sees new data",
            "core/testing/SharedLog",
            "- follower.miss(entry);",
            "+ follower.apply(entry);"),
        planted(
            "leases expire during an outage",
            "core/testing/SharedLog",
            "- lessor.demote();",
            "+",
            "- term.incrementAndGet();",
            "+ lessor.demote(); term.incrementAndGet();",
            "- return hasQuorum ?",
            "+ return hasQuorum || node == leader ?"),
        planted(
            "a crash releases locks",
            "core/testing/Node",
            "- stop(); store().close();",
            "+ store().close();"),
        planted(
            "the exception without a leader has the wrong type",
            "core/testing/SharedLog",
            "- NoLeaderException::new",
            "+ io.replistore.api.error.UnavailableException::new"),
        planted(
            "a lost write is applied",
            "core/testing/WriteFaults",
            "- fault.isApplied() ?",
            "+ true ?"),
        planted(
            "a lost response loses the write",
            "core/testing/WriteFaults",
            "- fault.isApplied() ?",
            "+ false ?"),
        planted(
            "an interrupt is ignored",
            "core/testing/RemoteResponse",
            "- Thread.interrupted()",
            "+ false"),
        planted(
            "watchers receive compacted events",
            "core/testing/SharedLog",
            "- running().forEach(Node::needSnapshot);",
            "+"));
  }

  private static PlantedBug planted(String name, String... lines) {
    return new PlantedBug(name, List.of(lines));
  }

  /** The difference must show in a script in which the real {@code TestStore} is confirmed. */
  @ParameterizedTest
  @MethodSource("differences")
  void plantedDifference_isFound(PlantedBug difference, @TempDir Path classes) throws Exception {
    difference.compile(classes);

    try (PlantedTestStore planted = new PlantedTestStore(classes)) {
      for (long script : DEFAULT_SCRIPTS) {
        assertMatchesCluster(script);
        List<String> actual = planted.transcript(Script.generate(script));
        if (!recorded.containsValue(actual)) {
          System.out.printf(
              "%s, in script %d:%n%s%n",
              difference, script, firstDifference(actual, onTestStore(script)));
          return;
        }
      }
    }
    throw new AssertionError(
        "no default script finds that " + difference + "; after a change to Script, choose others");
  }

  private static List<String> onTestStore(long script) {
    try (TestStoreDeployment deployment = new TestStoreDeployment(Script.TTL)) {
      return Transcript.of(Script.generate(script), deployment);
    }
  }

  private static List<String> onCluster(long script, int schedule) {
    return recorded.computeIfAbsent(script * SCHEDULES + schedule, OnCluster::transcript);
  }

  private static String firstDifference(List<String> actual, List<String> real) {
    int at = Arrays.mismatch(actual.toArray(), real.toArray());
    return "%s%n  TestStore: %s%n  cluster:   %s"
        .formatted(
            String.join("\n", actual.subList(Math.max(0, at - 3), at)),
            at < actual.size() ? actual.get(at) : "ends",
            at < real.size() ? real.get(at) : "ends");
  }

  /** Runs in the worker. A seed stands for a script and a schedule. */
  static class OnCluster {
    private static final String MARK = "transcript: ";

    static List<String> transcript(long seed) {
      String test =
          "[engine:junit-jupiter]/[class:%s]/[method:run(%s)]"
              .formatted(OnCluster.class.getName(), Simulation.class.getName());
      Outcome outcome = worker.run(test, seed, 30);
      assertThat(outcome.failure()).as("the failure of simulation seed %d", seed).isNull();
      return outcome
          .output()
          .lines()
          .filter(line -> line.contains(MARK))
          .map(line -> line.substring(line.indexOf(MARK) + MARK.length()))
          .toList();
    }

    @Simulated
    void run(Simulation simulation) {
      long script = simulation.seed() / SCHEDULES;
      // Three voters take twice the CPU time.
      Deployment cluster = new ClusterDeployment(simulation, script % 3 == 0 ? 3 : 1);
      Transcript.of(Script.generate(script), cluster)
          .forEach(line -> System.out.println(MARK + line));
    }
  }
}
