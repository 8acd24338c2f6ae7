package io.replistore.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A store with a bug is detected from the history of its clients. */
@NeedsManySeeds
@Simulated(seeds = 1)
class LiveBugTest {
  private static final int OPERATIONS = 300;
  private static final int LONGER = 7;

  /** If a short run misses the bug, a longer one follows. */
  @ParameterizedTest
  @EnumSource
  void check_storeWithBug_isDetected(LiveBug bug) {
    Report report = new Report();
    for (int i = 1; i <= LONGER && !report.violated().contains(bug.expected()); i++) {
      History history =
          RecordedHistory.withBug(Simulation.current().seed(), OPERATIONS * i * i, bug.bug());
      report = new HistoryChecker(Duration.ofSeconds(20)).check(history);
    }
    assertThat(report.violated()).as("%s: %s", bug, report).contains(bug.expected());
  }
}
