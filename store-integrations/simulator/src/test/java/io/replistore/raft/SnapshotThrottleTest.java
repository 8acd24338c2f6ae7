package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Simulated(seeds = 1)
@NeedsProcesses
class SnapshotThrottleTest {
  private static final int VALUES = 20;
  private static final int VALUE_BYTES = 400_000;

  /** At 1 MiB/s, for 8 MB of which two seconds' worth may arrive in a burst. */
  private static final Duration THROTTLED_MIN = Duration.ofSeconds(5);

  @TempDir Path root;

  @Test
  void start_lowRateLimit_throttlesTheSnapshot() {
    assertThat(timeToCatchUp(1 << 20)).isGreaterThan(THROTTLED_MIN);
  }

  /** So the time above is not that of the member's start. */
  @Test
  void start_highRateLimit_takesLess() {
    assertThat(timeToCatchUp(100 << 20)).isLessThan(THROTTLED_MIN);
  }

  private Duration timeToCatchUp(long bytesPerSecond) {
    try (TcpCluster cluster =
        new TcpCluster(
            root, 3, o -> o.snapshotEntries(VALUES).snapshotBytesPerSecond(bytesPerSecond))) {
      cluster.bootstrap(List.of("a", "b"));
      Random random = new Random(1);
      byte[] value = new byte[VALUE_BYTES];
      for (int i = 0; i < VALUES; i++) {
        random.nextBytes(value);
        cluster.any().kv().put(Bytes.utf8("k" + i), Bytes.of(value));
      }
      // The second snapshot from now holds all values, and truncates the log.
      for (int i = 0; i < 3 * VALUES; i++) {
        cluster.any().kv().put("small", "");
        Simulation.current().sleep(Duration.ofMillis(50));
      }
      cluster.awaitLogsTruncated();

      Duration begin = Simulation.current().elapsed();
      ReplicatedStore late = cluster.start("c");
      late.kv().get("k0");

      assertThat(late.metrics().snapshots().installed()).isEqualTo(1);
      return Simulation.current().elapsed().minus(begin);
    }
  }
}
