package io.replistore.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsManySeeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A store is used, backed up and lost. Its history is consistent with that of the restored store,
 * and the checks detect inconsistencies.
 */
class RestoredHistoryTest {
  private static final long SEED = Long.getLong("replistore.seed", 1);
  private static final int OPERATIONS = 1500;
  private static final HistoryChecker CHECKER = new HistoryChecker(Duration.ofSeconds(20));

  @TempDir Path directory;

  @Test
  @NeedsManySeeds
  void restore_ofUsedStore_allChecksHold() {
    Path file = directory.resolve("backup");
    History before;
    try (ReplicatedStore store = InMemoryStore.create()) {
      before = RecordedHistory.of(store, SEED, OPERATIONS);
      store.maintenance().backup(file);
    }
    History after = RecordedHistory.afterRestore(Backup.open(file), before, SEED + 1, OPERATIONS);

    Report report = CHECKER.check(after);
    RestoreCheck.check(before, after, report);
    report.requireNoViolation();
    for (Check check : List.of(Check.R1, Check.R2, Check.R3)) {
      assertThat(report.checks(check)).as("%s", check).isPositive();
    }

    Report reversed = new Report();
    RestoreCheck.check(after, before, reversed);
    assertThat(reversed.violated()).containsExactly(Check.R1, Check.R2);
    assertThat(CHECKER.check(withUnnotifiedWatch(after)).violated()).contains(Check.R3);
  }

  /**
   * A watch that resumes on the restored store is not notified of the events that it has missed.
   */
  private static History withUnnotifiedWatch(History after) {
    Histories histories = new Histories(after, SEED);
    WatchRecord watch =
        histories.oneOf(
            histories.watches(each -> each.firstRequired() < after.origin().revision()));
    WatchSignal progress = new WatchSignal.Progress(Revision.of(after.ends().get(0).revision()));
    return histories.replace(watch, List.of(new WatchRecord.Delivery(0, progress)));
  }
}
