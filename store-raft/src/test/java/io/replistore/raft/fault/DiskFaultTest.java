package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.LoopDisk;
import io.replistore.core.NeedsPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Disks whose syncs fail, are slow or are skipped, and full disks. Needs a C compiler. The default
 * run is short; {@code -Dreplistore.full=true} runs more seeds and faults, and {@code
 * -Dreplistore.seed=42} only that seed.
 */
@NeedsPrograms
class DiskFaultTest {
  private static final boolean FULL = Boolean.getBoolean("replistore.full");
  private static final int FAULTS = FULL ? 14 : 1;

  @TempDir Path directory;

  @BeforeEach
  void mayFail() {
    String obstacle = DiskFaults.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle);
  }

  static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    return one == null ? LongStream.rangeClosed(1, FULL ? 3 : 1) : LongStream.of(one);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void run_disksFail_allChecksHold(long seed) throws Exception {
    run(List.of(directory.toString(), Long.toString(seed), Integer.toString(FAULTS)));
  }

  @Test
  void losePower_oneDiskSkippedItsSyncs_othersHaveAllData() throws Exception {
    String obstacle = LoopDisk.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle);
    run(List.of(directory.toString(), "lies"));
  }

  @Test
  void stall_diskOfTheLeader_anotherMemberLeadsBeforeItsMemoryIsFull() throws Exception {
    run(List.of(directory.toString(), "stands-still"));
  }

  private void run(List<String> arguments) throws IOException, InterruptedException {
    Path log = directory.resolve("log");
    Process process = DiskFaults.launch(DiskFaultProgram.class, arguments, directory, log);
    try {
      assertThat(process.waitFor()).as(() -> read(log)).isZero();
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static String read(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
