package io.replistore.simulator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the default faults and the default TTL. */
@NeedsProcesses
class ClassicBugsTest {
  private static final WorkerProcess WORKER = new WorkerProcess();

  @AfterAll
  static void closeWorker() {
    WORKER.close();
  }

  private static Outcome run(String method, long seed) {
    return WORKER.run(ClassicBugs.test(method, 1).id(), seed, 30);
  }

  @ParameterizedTest
  @CsvSource({
    "leaderWithoutFencing, leaderWithFencing, writes after token, is paused",
    "watchFromNow, watchFromTheListing, cache of, gets the result of KeyValueStore.range"
  })
  void defaultFaults_findTheBugWithin20Seeds_andItsTwinPassesThatSeed(
      String broken, String corrected, String symptom, String cause) {
    Outcome failed =
        LongStream.rangeClosed(1, 20)
            .mapToObj(seed -> run(broken, seed))
            .filter(outcome -> outcome.failure() != null)
            .findFirst()
            .orElseThrow(() -> new AssertionError("20 seeds have passed"));

    assertThat(failed.failure()).hasMessageContaining(symptom);
    assertThat(failed.timeline()).anyMatch(line -> line.contains(cause));
    assertThat(run(corrected, failed.seed()).failure()).isNull();
  }
}
