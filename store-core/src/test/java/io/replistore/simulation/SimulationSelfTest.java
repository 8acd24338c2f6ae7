package io.replistore.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.replistore.core.NeedsManySeeds;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The simulation detects a bug in one member within a few seeds. {@link SimulationTest} shows that
 * it passes without bugs.
 */
class SimulationSelfTest {
  private static final int SEEDS_MAX = 300;

  @TempDir private Path directory;

  /** A sample of {@link SimulationTest}, for the default build. */
  @Test
  void run_withoutABug_matchesTheModel() {
    assertThatNoException().isThrownBy(() -> SeededRun.run(1, directory, new Coverage()));
  }

  @ParameterizedTest
  @EnumSource
  @NeedsManySeeds
  void run_memberWithBug_isDetected(Bug bug) {
    assertThat(seedsToDetect(bug)).as("seeds to detect %s", bug).isLessThanOrEqualTo(SEEDS_MAX);
  }

  private int seedsToDetect(Bug bug) {
    for (int tried = 1; tried <= SEEDS_MAX; tried++) {
      int seed = bug.firstSeed() + tried - 1;
      try {
        SeededRun.inMemory(seed, directory.resolve("seed-" + seed), bug.sabotage(), new Coverage());
      } catch (AssertionError e) {
        return tried;
      }
    }
    return Integer.MAX_VALUE;
  }
}
