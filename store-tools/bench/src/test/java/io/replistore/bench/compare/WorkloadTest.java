package io.replistore.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs each workload briefly on an in-memory store, which starts quickly. */
class WorkloadTest {
  private static final Shape SMALL = new Shape(1_000, 256, 1, 10, 0);

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = "FAIL_OVER") // there is no other member to fail over to
  void measure_inMemory_countsOperationsThatSucceeded(Workload workload) throws Exception {
    Run run = new Run(workload, 1, SMALL);
    try (Stage stage = new Stage(Target.MEMORY, Place.in(directory), SMALL)) {
      Measurement measured = ClosedLoop.measure(new Order(run, 0, 20), stage);
      assertThat(measured.perSecond()).isPositive();
      assertThat(measured.failures()).isZero();
    }
  }
}
