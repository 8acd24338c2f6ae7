package io.replistore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Members that crash, lag, and gain and lose leadership reach the same state, and report only
 * correct results to watchers and lease holders.
 *
 * <p>A failure reports its seed. {@code -Dreplistore.simulation.seed=42} runs only that seed.
 * {@code -Dreplistore.simulation.seeds=1000} runs that many, starting at {@code
 * -Dreplistore.simulation.first=1}.
 */
@NeedsManySeeds
class SimulationTest {
  private static final int SEEDS_DEFAULT = 100;
  private static final Coverage COVERAGE = new Coverage();

  @TempDir private Path directory;

  static LongStream seeds() {
    Long one = Long.getLong("replistore.simulation.seed");
    long first = Long.getLong("replistore.simulation.first", 1);
    long count = Long.getLong("replistore.simulation.seeds", SEEDS_DEFAULT);
    return one == null ? LongStream.range(first, first + count) : LongStream.of(one);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void run_anySeed_matchesTheModel(long seed) {
    SeededRun.run(seed, directory, COVERAGE);
  }

  /** A simulation in which nothing happens finds nothing. */
  @AfterAll
  static void coverage_ofManySeeds_isComplete() {
    if (seeds().count() >= SEEDS_DEFAULT) {
      assertThat(
              List.of(
                  "crashed",
                  "replayed",
                  "snapshot loaded",
                  "promoted",
                  "deposed leader rejected",
                  "lease expired",
                  "lease expired by a tick",
                  "lease renewed",
                  "lease unscheduled",
                  "lease rescheduled",
                  "clock caught up",
                  "lease checkpoint",
                  "lease checkpoint taken back",
                  "events signalled",
                  "progress signalled",
                  "watch resumed",
                  "watch compacted"))
          .allMatch(what -> COVERAGE.of(what) >= SEEDS_DEFAULT / 10, COVERAGE.toString());
    }
  }
}
