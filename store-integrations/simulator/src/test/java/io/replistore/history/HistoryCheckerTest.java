package io.replistore.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.replistore.api.Revision;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.NeedsManySeeds;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The history of a correct store has no violation, and each mutation of that history is detected by
 * the responsible check. The history is recorded in a simulation, so the seed determines it.
 */
@NeedsManySeeds
class HistoryCheckerTest {
  private static final int OPERATIONS = 2000;
  private static final int LONGER = 3;
  private static final HistoryChecker CHECKER = new HistoryChecker(Duration.ofSeconds(20));

  private final List<History> good = new ArrayList<>();

  /** One test for all mutations, because each simulated test would record its own history. */
  @Simulated(seeds = 1)
  void check_mutatedHistory_isDetectedByItsCheck() {
    assertAll(mutations().map(mutation -> () -> assertDetected(mutation)));
  }

  /**
   * A watch without a start revision may start at any revision that was current during its
   * registration.
   */
  @Simulated(seeds = 1)
  void check_newWatchIsOvertakenByACompaction_violatesW10IfItNeededNothing() {
    assertThat(CHECKER.check(changed(h -> withOvertakenWatch(h, -3), 0)).violated())
        .doesNotContain(Check.W10);
    assertThat(CHECKER.check(changed(h -> withOvertakenWatch(h, 0), 0)).violated())
        .contains(Check.W10);
  }

  private static History withOvertakenWatch(Histories histories, long registeredAfter) {
    Operation compaction =
        histories.history().operations().stream()
            .filter(Operation::isOk)
            .filter(each -> each.request() instanceof Request.Compact compact && isLate(compact))
            .findFirst()
            .orElseThrow();
    Revision revision = ((Request.Compact) compaction.request()).revision();
    WatchSignal reported = new WatchSignal.Compacted(revision, revision);
    WatchRecord model = histories.watches(watch -> true).findFirst().orElseThrow();
    WatchRecord overtaken =
        new WatchRecord(
            "overtaken",
            model.incarnation(),
            model.range(),
            WatchOptions.DEFAULT,
            revision.value() + registeredAfter,
            revision.value() + 5,
            List.of(new WatchRecord.Delivery(compaction.call() + 1, reported)),
            false);
    return histories.history().withWatches(List.of(overtaken));
  }

  private static boolean isLate(Request.Compact compact) {
    return compact.revision().value() > 10;
  }

  private static Stream<Mutation> mutations() {
    return Stream.of(
            ResponseMutations.all(),
            LogMutations.all(),
            WatchMutations.all(),
            LeaseMutations.all(),
            LockMutations.all())
        .flatMap(mutations -> mutations);
  }

  private void assertDetected(Mutation mutation) {
    Report report = CHECKER.check(changed(mutation.change(), 0));

    Set<Check> allowed = new TreeSet<>(mutation.also());
    allowed.add(mutation.expected());
    assertThat(report.violated())
        .as("%s: %s", mutation, report)
        .contains(mutation.expected())
        .isSubsetOf(allowed);
  }

  /** If the history has nothing that the mutation applies to, a longer history is tried. */
  private History changed(Function<Histories, History> mutation, int attempt) {
    long seed = Simulation.current().seed();
    if (attempt == good.size()) {
      good.add(RecordedHistory.of(seed + attempt, OPERATIONS * (1 + attempt)));
      CHECKER.check(good.get(attempt)).requireNoViolation();
    }
    try {
      return mutation.apply(new Histories(good.get(attempt), seed));
    } catch (NoSuchElementException e) {
      if (attempt == LONGER) {
        throw e;
      }
      return changed(mutation, attempt + 1);
    }
  }
}
