package io.replistore.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A store with a bug is detected from the history of its clients. */
@NeedsManySeeds
class LiveBugTest {
  private static final long SEED = Long.getLong("replistore.seed", 1);
  private static final int OPERATIONS = 300;
  private static final int LONGER = 7;

  /**
   * If a short run misses the bug, a longer one follows. Which check detects it first depends on
   * thread scheduling, so the last run accepts any check.
   */
  @ParameterizedTest
  @EnumSource
  void check_storeWithBug_isDetected(LiveBug bug) {
    Report report = new Report();
    for (int i = 1; i <= LONGER && !report.violated().contains(bug.expected()); i++) {
      History history = RecordedHistory.withBug(SEED, OPERATIONS * i * i, bug.bug());
      report = new HistoryChecker(Duration.ofSeconds(20)).check(history);
    }
    assertThat(report.violated()).as("%s: %s", bug, report).isNotEmpty();
  }
}
