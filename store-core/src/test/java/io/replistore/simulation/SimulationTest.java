package io.replistore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Members that crash, lag, lead and lose their leadership come to the same state, and tell watchers
 * and holders of leases nothing but the truth.
 *
 * <p>A failure tells its seed. {@code -Dreplistore.simulation.seed=42} runs just that one, {@code
 * -Dreplistore.simulation.seeds=1000} runs as many, from {@code -Dreplistore.simulation.first=1}
 * on.
 */
@Tag("heavy")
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
  void run_anySeed_nothingButTheTruth(long seed) {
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
                  "leader of the past refused",
                  "lease expired",
                  "lease renewed",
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
