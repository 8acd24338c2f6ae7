package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lessor with the replicated clock. The test plays the log and the state machine. */
class LessorClockTest {
  private static final long MILLI = 1_000_000;
  private static final long STORED = 7_000_050 * MILLI;
  private static final LeaseId ID = LeaseId.of(1);

  private final ManualTicker ticker = new ManualTicker();
  private final List<Command> proposed = new ArrayList<>();
  private final List<CompletableFuture<Void>> outcomes = new ArrayList<>();
  private final Lessor lessor =
      new Lessor(ticker, this::propose, LessorOptions.DEFAULT.withClock(Duration.ofSeconds(1), 1));
  private final EntryClock clock = lessor.entryClock();

  private CompletableFuture<Void> propose(Command command) {
    CompletableFuture<Void> outcome = new CompletableFuture<>();
    proposed.add(command);
    outcomes.add(outcome);
    return outcome;
  }

  private void lead(long term, long leases, long nextMillis) {
    lessor.promote(
        none -> {},
        Duration.ZERO,
        new ClockStart(
            term, new Schedule(STORED, leases, STORED + nextMillis * MILLI), Duration.ZERO));
  }

  private void advance(long millis) {
    ticker.advance(Duration.ofMillis(millis));
  }

  /** Asserts that {@code commands} are proposed after exactly {@code millis}. */
  private void expectAfter(long millis, Command... commands) {
    advance(millis - 1);
    assertThat(proposed).isEmpty();
    advance(1);
    assertThat(proposed).containsExactly(commands);
  }

  private void apply() {
    if (proposed.remove(0) instanceof Command.LeaseCheckpoint checkpoint) {
      lessor.onCheckpointed(ID, checkpoint.entries().get(0).remainingMillis());
    }
    outcomes.remove(0).complete(null);
  }

  private void fail() {
    proposed.remove(0);
    outcomes.remove(0).completeExceptionally(new UnavailableException("as if"));
  }

  private void applyTick(long leases, long nextMillis, int added) {
    lessor.onScheduled(lessor.timeNanos(1).orElseThrow(), 90_000, added);
    lessor.onSchedule(
        new Schedule(lessor.timeNanos(1).orElseThrow(), leases, STORED + nextMillis * MILLI));
    apply();
  }

  private static Command tick(long dueMillis) {
    return new Command.LeaseTick(STORED + dueMillis * MILLI, 500, 1_000);
  }

  private static Command checkpoint(long remainingMillis) {
    return new Command.LeaseCheckpoint(List.of(LessorHarness.remaining(ID, remainingMillis)));
  }

  @Test
  void time_continuesFromTheStoredOne_oncePerTerm() {
    advance(500);
    assertThat(lessor.timeNanos(1)).isEmpty();
    lead(1, 0, 0);
    advance(10);
    lessor.demote();
    lead(1, 0, 0);
    assertThat(lessor.timeNanos(1)).hasValue(STORED + 10 * MILLI);

    lead(3, 0, 0);

    assertThat(lessor.timeNanos(3)).hasValue(STORED);
    assertThat(lessor.timeNanos(1)).isEmpty();
  }

  @Test
  void ticks_comeEachSecondAndAtDeadlines_andEndWithTheLastLease() {
    lead(1, 1, 1_250);

    expectAfter(1_000, tick(1_000));
    applyTick(1, 1_250, 0);
    expectAfter(300, tick(1_300));
    applyTick(0, 0, 0);
    expectAfter(3_600_000);
  }

  @Test
  void tick_failsOrIsLost_isRepeated() {
    lead(1, 1, 100);
    expectAfter(100, tick(100));

    fail();
    expectAfter(500, tick(600));
    proposed.clear();
    expectAfter(3_500, tick(4_100));
  }

  @Test
  void slowCommit_doesNotCountAgainstTheTtl_S8_4() {
    lead(1, 0, 0);
    advance(300);

    lessor.onScheduled(STORED, 200, 1);
    lessor.onSchedule(new Schedule(STORED, 1, STORED + 200 * MILLI));

    expectAfter(200, tick(500));
  }

  @Test
  void newLeader_makesUpForTheLongestCommitOfItsPredecessor_S8_4() {
    lessor.promote(
        none -> {},
        Duration.ofSeconds(2),
        new ClockStart(1, new Schedule(STORED, 1, STORED + 200 * MILLI), Lessor.COMMIT_WAIT_MAX));

    advance(300);
    assertThat(lessor.timeNanos(1)).hasValue(STORED);
    expectAfter(400, tick(200));
  }

  @Test
  void time_stopsWhileAnEntryWaitsForItsCommit_S8_4() {
    lead(1, 0, 0);
    EntryTime slow = clock.timeOfEntry(1, true);

    advance(3_000);
    assertThat(clock.timeOfEntry(1, true).nanos()).hasValue(STORED + 500 * MILLI);
    advance(1_000);
    slow.onApplied();
    advance(200);

    assertThat(lessor.timeNanos(1)).hasValue(STORED + 700 * MILLI);
  }

  /** Grants 10 s in a commit of 3 s, so that the clock lags by 2.5 s. */
  private void grantSlowly() {
    lead(1, 0, 0);
    EntryTime slow = clock.timeOfEntry(1, true);
    advance(3_000);
    lessor.onDeadline(LessorHarness.granted(ID), 10_000, slow.nanos());
    assertThat(clock.catchUp(1)).isEmpty();
    slow.onApplied();
  }

  @Test
  void time_isNotStoppedByEntriesWithoutDeadlines() {
    lead(1, 0, 0);
    clock.timeOfEntry(1, false);

    advance(3_000);

    assertThat(lessor.timeNanos(1)).hasValue(STORED + 3_000 * MILLI);
  }

  @Test
  void catchUp_advancesTheClockOnlyTogetherWithTheDeadlines_S8_4() {
    grantSlowly();
    clock.catchUp(1).orElseThrow().time().onNotProposed();
    advance(1_000);

    CatchUp catchUp = clock.catchUp(1).orElseThrow();
    assertThat(catchUp.command()).isEqualTo(checkpoint(9_001));
    assertThat(catchUp.time().nanos()).hasValue(STORED + 4_000 * MILLI);
    assertThat(lessor.timeNanos(1)).hasValue(STORED + 1_500 * MILLI);
    advance(100);
    lessor.onDeadline(LessorHarness.granted(ID), 9_001, catchUp.time().nanos());
    catchUp.time().onApplied();

    assertThat(lessor.timeNanos(1)).hasValue(STORED + 4_100 * MILLI);
    assertThat(clock.catchUp(1)).isEmpty();
  }

  @Test
  void catchUp_doesNotAgeTheEntryBehindIt_S8_4() {
    grantSlowly();
    CatchUp catchUp = clock.catchUp(1).orElseThrow();
    advance(300);
    clock.timeOfEntry(1, true);
    advance(100);

    lessor.onDeadline(LessorHarness.granted(ID), 10_001, catchUp.time().nanos());

    assertThat(lessor.timeNanos(1)).hasValue(STORED + 3_100 * MILLI);
  }

  @Test
  void catchUp_leavesOutALeaseThatIsTrackedByNow_S8_4() {
    grantSlowly();

    lessor.onUnscheduled(LessorHarness.granted(ID), 10_000);

    assertThat(clock.catchUp(1)).isEmpty();
    assertThat(lessor.timeNanos(1)).hasValue(STORED + 3_000 * MILLI);
  }

  @Test
  void catchUp_tooManyDeadlines_keepsTheLag_S8_4() {
    grantSlowly();

    for (int id = 2; id <= 10_001; id++) {
      lessor.onDeadline(LessorHarness.granted(LeaseId.of(id)), 10_000, lessor.timeNanos(1));
    }

    assertThat(clock.catchUp(1)).isEmpty();
    assertThat(lessor.timeNanos(1)).hasValue(STORED + 500 * MILLI);
  }

  @Test
  void needsDrain_onlyOnceCommitsAreFastAgain() {
    grantSlowly();
    assertThat(clock.needsDrain()).isFalse();

    clock.timeOfEntry(1, true).onApplied();

    assertThat(clock.needsDrain()).isTrue();
  }

  @Test
  void time_stopsForAnEntryFromBeforeItsStart() {
    assertThat(clock.timeOfEntry(1, true).nanos()).isEmpty();
    lead(1, 0, 0);

    advance(3_000);

    assertThat(lessor.timeNanos(1)).hasValue(STORED + 500 * MILLI);
  }

  @Test
  void time_isNotStoppedByEntriesThatAreRejectedOrLost() {
    lead(1, 0, 0);
    clock.timeOfEntry(1, true).onNotProposed();
    advance(1_000);
    clock.timeOfEntry(1, true).onProposed();
    clock.timeOfEntry(1, true).onApplied();

    advance(1_000);

    assertThat(lessor.timeNanos(1)).hasValue(STORED + 2_000 * MILLI);
  }

  @Test
  void time_stopsForAnEntryThatAnotherThreadOvertakes_S8_4() {
    lead(1, 0, 0);
    EntryTime overtaken = clock.timeOfEntry(1, true);
    EntryTime first = clock.timeOfEntry(1, true);
    first.onProposed();
    overtaken.onProposed();

    first.onApplied();
    advance(3_000);

    assertThat(lessor.timeNanos(1)).hasValue(STORED + 500 * MILLI);
  }

  @Test
  void tick_expiresNothingThatAPendingEntryMayHaveScheduled() {
    lead(1, 1, 100);
    advance(20);
    clock.timeOfEntry(1, true);

    expectAfter(80, tick(20));
  }

  @Test
  void renewal_arrivesWithinTheDelayOfItsGrantAndQueuesPastIt_isInTime() {
    lead(1, 0, 0);
    advance(300);
    lessor.onScheduled(STORED, 1_000, 1);
    var inFlight = lessor.renewScheduled(LeaseId.of(2));
    advance(900);
    var waiting = lessor.renewScheduled(ID);

    advance(400);
    lessor.onScheduled(STORED + 1_600 * MILLI, 90_000, 1);
    apply();

    assertThat(inFlight).isCompleted();
    assertThat(waiting).isNotDone();
    assertThat(proposed)
        .containsExactly(new Command.LeaseRenew(List.of(ID), STORED + 1_000 * MILLI - 1, true));
  }

  @Test
  void tick_doesNotOvertakeAWaitingRenewal() {
    lead(1, 2, 100);
    var inFlight = lessor.renewScheduled(LeaseId.of(2));
    advance(90);
    var waiting = lessor.renewScheduled(ID);

    advance(10);
    apply();

    assertThat(inFlight).isCompleted();
    assertThat(waiting).isNotDone();
    assertThat(proposed)
        .containsExactly(tick(90), new Command.LeaseRenew(List.of(ID), STORED + 90 * MILLI, true));
    applyTick(2, 100, 0);
    apply();
    expectAfter(100, tick(200));
  }

  @Test
  void backlog_pausesAsLongAsARoundTook() {
    lead(1, 9_000, 100);
    expectAfter(100, tick(100));
    advance(30);

    applyTick(8_500, 100, 10);

    expectAfter(30, tick(160));
  }

  @ParameterizedTest
  @CsvSource({"125, 2", "250, 3", "9000, 4"})
  void backlog_deadlinesArriveQuickly_hasLargerRoundsAndNoPause(int added, int ticks) {
    lead(1, 9_000, 100);
    advance(130);

    applyTick(9_000, 100, added);

    assertThat(proposed).hasSize(ticks).containsOnly(tick(130));
  }

  @Test
  void inheritedLongLease_leavesTheHeap_alsoIfTheFirstCheckpointFails() {
    lessor.promote(
        List.of(new LeaseState(LessorHarness.granted(ID), 900_000, 0))::forEach,
        Duration.ZERO,
        LessorHarness.CLOCK);

    expectAfter(1_000, checkpoint(899_000));
    fail();
    expectAfter(1_000, checkpoint(898_000));
    apply();

    assertThat(lessor.remainingMillis(ID)).isEmpty();
  }

  @Test
  void inheritedSession_isScheduledOnceWithItsExtension_andDoesNotWaitForTicks() {
    lessor.promote(
        List.of(new LeaseState(LessorHarness.granted(ID), 15_000, 0))::forEach,
        Duration.ofSeconds(2),
        new ClockStart(1, new Schedule(0, 0, 0), Duration.ZERO));

    expectAfter(1_000, checkpoint(16_000));
    apply();
    expectAfter(16_000, new Command.LeaseExpire(List.of(LessorHarness.granted(ID))));
  }

  @Test
  void renew_whileTheLeaseMovesToTheClock_waitsUntilItIsBack() {
    lead(1, 0, 0);
    lessor.onUnscheduled(LessorHarness.granted(ID), 200_000);
    expectAfter(100_000, checkpoint(100_000));

    CompletableFuture<Long> renewal = lessor.renew(ID);
    apply();
    assertThat(proposed).containsExactly(checkpoint(0));
    lessor.onUnscheduled(LessorHarness.granted(ID), 200_000);
    assertThat(renewal).isNotDone();
    apply();

    assertThat(renewal).isCompletedWithValue(200_000L);
    assertThat(lessor.remainingMillis(ID)).hasValue(200_000);
  }

  @Test
  void renewScheduled_batches_andTracksNoMoreThanTheLimit() {
    lead(1, 3, 90_000);
    List<LeaseId> later = List.of(LeaseId.of(2), LeaseId.of(3));
    CompletableFuture<Void> first = lessor.renewScheduled(ID);
    List<CompletableFuture<Void>> others = later.stream().map(lessor::renewScheduled).toList();
    assertThat(proposed).containsExactly(new Command.LeaseRenew(List.of(ID), STORED, true));

    lessor.onUnscheduled(LessorHarness.granted(ID), 90_000);
    apply();
    assertThat(first).isCompleted();
    assertThat(proposed).containsExactly(new Command.LeaseRenew(later, STORED, false));
    fail();
    assertThat(others).allMatch(CompletableFuture::isCompletedExceptionally);
  }

  @Test
  void renewScheduled_leadershipIsLost_fails() {
    lead(1, 1, 90_000);
    List<CompletableFuture<Void>> renewals =
        List.of(lessor.renewScheduled(ID), lessor.renewScheduled(ID));

    lessor.demote();

    assertThat(renewals).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(lessor.renewScheduled(ID)).isCompletedExceptionally();
  }
}
