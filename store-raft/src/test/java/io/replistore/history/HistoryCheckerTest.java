package io.replistore.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.NeedsManySeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The history of a correct store has no violation, and each mutation of that history is detected by
 * the responsible check.
 */
@NeedsManySeeds
class HistoryCheckerTest {
  private static final long SEED = Long.getLong("replistore.seed", 1);
  private static final int OPERATIONS = 2000;
  private static final HistoryChecker CHECKER = new HistoryChecker(Duration.ofSeconds(20));

  private static final int LONGER = 3;

  private static final List<History> GOOD = new ArrayList<>();

  @BeforeAll
  static void record() {
    recordOneMore();
  }

  /** Records a history that is longer than the previous one. */
  private static void recordOneMore() {
    int operations = OPERATIONS * (1 + GOOD.size());
    GOOD.add(RecordedHistory.of(SEED + GOOD.size(), operations));
  }

  @Test
  void check_storeInMemory_findsNoViolation() {
    GOOD.forEach(history -> CHECKER.check(history).requireNoViolation());
  }

  /**
   * A watch without a start revision may start at any revision that was current during its
   * registration.
   */
  @ParameterizedTest
  @CsvSource({"-3,false", "0,true"})
  void check_newWatchIsOvertakenByACompaction_violatesW10IfItNeededNothing(
      long registeredAfter, boolean violated) {
    Report report = CHECKER.check(changed(h -> withOvertakenWatch(h, registeredAfter), 0));

    assertThat(report.violated().contains(Check.W10)).as("%s", report).isEqualTo(violated);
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

  static Stream<Mutation> mutations() {
    return Stream.of(
            ResponseMutations.all(),
            LogMutations.all(),
            WatchMutations.all(),
            LeaseMutations.all(),
            LockMutations.all())
        .flatMap(mutations -> mutations);
  }

  @ParameterizedTest
  @MethodSource("mutations")
  void check_mutatedHistory_isDetectedByItsCheck(Mutation mutation) {
    Report report = CHECKER.check(changed(mutation.change(), 0));

    Set<Check> allowed = new TreeSet<>(mutation.also());
    allowed.add(mutation.expected());
    assertThat(report.violated())
        .as("%s", report)
        .contains(mutation.expected())
        .isSubsetOf(allowed);
  }

  /** If the history has nothing that the mutation applies to, a longer history is tried. */
  private static History changed(Function<Histories, History> mutation, int attempt) {
    try {
      return mutation.apply(new Histories(GOOD.get(attempt), SEED));
    } catch (NoSuchElementException e) {
      if (attempt == LONGER) {
        throw e;
      }
      if (attempt + 1 == GOOD.size()) {
        recordOneMore();
      }
      return changed(mutation, attempt + 1);
    }
  }
}
