package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsSockets;
import io.replistore.history.Check;
import io.replistore.history.Report;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Like {@link FaultRunTest}, with its seeds, but over real TCP and on the production code path. */
@NeedsSockets
class TcpFaultTest {
  private static final String SEEDS = "io.replistore.raft.fault.FaultRunTest#seeds";

  /** Every fault at least once, and mostly for longer than the election timeout. */
  private static final FaultRun.Plan PLAN =
      new FaultRun.Plan(
          Boolean.getBoolean("replistore.full") ? 60 : 6,
          Duration.ofMillis(700),
          Duration.ofMillis(8),
          Duration.ofMillis(600),
          true);

  @TempDir Path directory;

  @ParameterizedTest
  @MethodSource(SEEDS)
  void run_networkFaults_allChecksHold(long seed) throws InterruptedException {
    assertChecksHold(seed, config -> config);
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void run_networkFaultsWithLeaseReads_allChecksHold(long seed) throws InterruptedException {
    assertChecksHold(seed, RaftStoreConfig.Builder::leaderLeaseReads);
  }

  private void assertChecksHold(long seed, UnaryOperator<RaftStoreConfig.Builder> options)
      throws InterruptedException {
    Report report = new FaultRun(seed, PLAN).on(run -> new RelayedCluster(directory, run, options));

    assertThat(report.violated()).as("seed %s: %s", seed, report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(100);
  }
}
