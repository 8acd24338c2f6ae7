package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import io.replistore.history.Check;
import io.replistore.history.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Processes with real disks and sockets are killed, and no acknowledged write is lost. {@code
 * -Dreplistore.full=true} runs many rounds, and {@code -Dreplistore.seed=42} only that seed.
 */
@NeedsProcesses
class KillTest {
  private static final boolean FULL = Boolean.getBoolean("replistore.full");
  private static final FaultRun.Plan PLAN =
      new FaultRun.Plan(
          FULL ? 20 : 1,
          Duration.ofMillis(FULL ? 2000 : 500),
          Duration.ofMillis(4),
          Duration.ofMillis(600),
          FULL);

  @TempDir Path directory;

  static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    return one == null ? LongStream.rangeClosed(1, FULL ? 5 : 1) : LongStream.of(one);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void run_processesAreKilled_allChecksHold(long seed) throws InterruptedException {
    Report report = new FaultRun(seed, PLAN).on(run -> new ProcessCluster(directory, run));

    assertThat(report.violated()).as("seed %s: %s", seed, report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(100);
  }
}
