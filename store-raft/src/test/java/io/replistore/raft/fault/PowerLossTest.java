package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.LoopDisk;
import io.replistore.core.NeedsPrograms;
import io.replistore.history.Report;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All machines lose power at once. Unsynced data is lost, but no acknowledged write. Needs
 * permission to mount file systems. The default run is short; {@code -Dreplistore.full=true} makes
 * long ones, and {@code -Dreplistore.seed=42} runs only that seed.
 */
@NeedsPrograms
class PowerLossTest {
  private static final boolean FULL = Boolean.getBoolean("replistore.full");

  /** Its first fault is a power failure of all members. */
  private static final long SHORT_SEED = 4;

  private static final FaultRun.Plan PLAN =
      new FaultRun.Plan(
          FULL ? 6 : 1,
          Duration.ofMillis(FULL ? 2000 : 500),
          Duration.ofMillis(4),
          Duration.ofMillis(600),
          FULL);

  @TempDir Path directory;

  @BeforeEach
  void mayMount() {
    String obstacle = LoopDisk.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle);
  }

  /** Otherwise the other test would prove nothing. */
  @Test
  void losePower_unsyncedData_isLost() throws Exception {
    try (LoopDisk disk = LoopDisk.create(directory)) {
      Path kept = disk.root().resolve("kept");
      Path lost = disk.root().resolve("lost");
      try (FileChannel channel =
          FileChannel.open(kept, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        channel.write(ByteBuffer.wrap(new byte[] {1}));
        channel.force(true);
      }
      Files.write(lost, new byte[] {1});
      disk.losePower();
      assertThatThrownBy(() -> Files.write(disk.root().resolve("more"), new byte[] {1}))
          .isInstanceOf(IOException.class);
      disk.restorePower();
      assertThat(kept).hasBinaryContent(new byte[] {1});
      assertThat(Files.notExists(lost) || Files.size(lost) == 0).isTrue();
    }
  }

  @Test
  void restorePower_containerHasTheOldMount_canBeUsed() throws Exception {
    try (LoopDisk disk = LoopDisk.create(directory)) {
      Process container =
          new ProcessBuilder("unshare", "--mount", "sh", "-c", "echo started; exec cat").start();
      try {
        assertThat(container.getInputStream().read()).isEqualTo('s');
        disk.losePower();
        disk.restorePower();
        Path file = Files.write(disk.root().resolve("file"), new byte[] {1});
        assertThat(file).hasBinaryContent(new byte[] {1});
      } finally {
        container.destroyForcibly().waitFor();
      }
    }
  }

  static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    if (one != null) {
      return LongStream.of(one);
    }
    return FULL ? LongStream.rangeClosed(1, 5) : LongStream.of(SHORT_SEED);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void losePower_anyMembers_keepAcknowledgedWrites(long seed) throws Exception {
    try (LoopDisk a = disk("a");
        LoopDisk b = disk("b");
        LoopDisk c = disk("c")) {
      Map<String, LoopDisk> disks = Map.of("a", a, "b", b, "c", c);
      Report report = new FaultRun(seed, PLAN).on(run -> new ProcessCluster(directory, run, disks));
      assertThat(report.violated()).as("seed %s: %s", seed, report).isEmpty();
    }
  }

  private LoopDisk disk(String name) throws IOException {
    return LoopDisk.create(Files.createDirectories(directory.resolve("power-" + name)));
  }
}
