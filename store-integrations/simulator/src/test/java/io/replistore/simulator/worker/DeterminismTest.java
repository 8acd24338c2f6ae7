package io.replistore.simulator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

@NeedsProcesses
class DeterminismTest {
  private record Run(long seed, long trace, long switches, List<String> timeline) {}

  private static List<Run> runAndClose(WorkerProcess worker, long... seeds) {
    List<Run> runs = new ArrayList<>();
    try (worker) {
      for (String test : List.of("randomValues", "clusterWithFaults")) {
        for (long seed : seeds) {
          Outcome outcome = worker.run(Examples.id(test), seed, 30);
          assertThat(outcome.failure()).isNull();
          runs.add(new Run(seed, outcome.trace(), outcome.switches(), outcome.timeline()));
        }
      }
    }
    return runs;
  }

  private static WorkerProcess workerWithDebugLog() {
    Properties usual = (Properties) System.getProperties().clone();
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "debug");
    System.setProperty("org.slf4j.simpleLogger.log.io.replistore.raft.shaded", "debug");
    try {
      return new WorkerProcess();
    } finally {
      System.setProperties(usual);
    }
  }

  /** A failed seed is repeated without those that preceded it, and with more logging. */
  @Test
  void run_sameSeedsInTwoJvms_haveTheSameTraces() {
    WorkerProcess logging = workerWithDebugLog();
    CompletableFuture<List<Run>> other =
        CompletableFuture.supplyAsync(() -> runAndClose(logging, 2, 1));
    List<Run> runs = runAndClose(new WorkerProcess(), 1, 2);

    assertThat(runs).containsExactlyInAnyOrderElementsOf(other.join());
    assertThat(runs).extracting(Run::timeline).doesNotHaveDuplicates();
    assertThat(runs.get(2).trace()).isNotEqualTo(runs.get(3).trace());
    assertThat(runs.get(2).switches()).isGreaterThan(1_000);
    assertThat(runs.get(2).timeline())
        .anyMatch(line -> line.matches(".* [abc] is the Raft leader in term \\d+"))
        .anyMatch(line -> line.matches(".* [abc] acquires job with token .*"));
  }
}
