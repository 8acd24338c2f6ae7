package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import io.replistore.history.Check;
import io.replistore.history.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clients see only guaranteed behavior under any fault. The default run is short; {@code
 * -Dreplistore.full=true} makes long ones. A failure prints its seed, and {@code
 * -Dreplistore.seed=42} repeats its requests and faults, though not their timing.
 */
class FaultRunTest {
  private static final boolean FULL = Boolean.getBoolean("replistore.full");
  private static final FaultRun.Plan PLAN =
      new FaultRun.Plan(
          FULL ? 40 : 4,
          Duration.ofMillis(FULL ? 2000 : 600),
          Duration.ofMillis(4),
          Duration.ofMillis(600),
          true);

  @TempDir Path directory;

  static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    return one == null ? LongStream.rangeClosed(1, FULL ? 5 : 1) : LongStream.of(one);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @NeedsManySeeds
  void run_anyFault_allChecksHold(long seed) throws InterruptedException {
    Report report =
        new FaultRun(seed, PLAN)
            .on(run -> new InProcessCluster(run, o -> seed % 2 == 0 ? o.directory(directory) : o));

    assertThat(report.violated()).as("seed %s: %s", seed, report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(100);
  }

  @Test
  void sampleForTheDefaultBuild() throws InterruptedException {
    FaultRun.Plan oneFault =
        new FaultRun.Plan(1, Duration.ofMillis(300), PLAN.pause(), PLAN.leaseTtl(), false);

    Report report = new FaultRun(1, oneFault).on(run -> new InProcessCluster(run, o -> o));

    assertThat(report.violated()).as("%s", report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isPositive();
  }

  /** Two members are learners, and replace voters that are down for longer than a second. */
  @ParameterizedTest
  @MethodSource("seeds")
  @NeedsManySeeds
  void run_withAutopilot_allChecksHold(long seed) throws InterruptedException {
    FaultRun.Plan longer =
        new FaultRun.Plan(
            PLAN.faults(), Duration.ofSeconds(2), PLAN.pause(), PLAN.leaseTtl(), PLAN.restart());
    Report report =
        new FaultRun(seed, longer)
            .on(run ->
                new InProcessCluster(
                    run,
                    o ->
                        o.size(5)
                            .config(c -> c.voters(3).autopilotGracePeriod(Duration.ofSeconds(1)))));

    assertThat(report.violated()).as("seed %s: %s", seed, report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(100);
  }
}
