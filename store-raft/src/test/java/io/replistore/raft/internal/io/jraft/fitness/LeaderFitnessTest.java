package io.replistore.raft.internal.io.jraft.fitness;

import static io.replistore.raft.internal.io.jraft.fitness.LeaderFitness.DOUBTFUL_NANOS;
import static io.replistore.raft.internal.io.jraft.fitness.LeaderFitness.UNFIT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness.Cause;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness.Progress;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeaderFitnessTest {
  private static final Duration HEARTBEAT = Duration.ofMillis(125);

  private final ManualTicker ticker = new ManualTicker();
  private final DiskCalls reads = new DiskCalls();
  private final DiskCalls votes = new DiskCalls();
  private long last;
  private long written;
  private long applied;
  private long steps;
  private boolean isFilling;
  private final LeaderFitness fitness =
      new LeaderFitness(
          ticker, () -> new Progress(last, written, last, applied, steps, isFilling), reads, votes);

  /** Runs {@code work} and takes a sample at each heartbeat. */
  private long delayAfter(int seconds, Runnable work) {
    for (int i = 0; i < seconds * 8; i++) {
      ticker.advance(HEARTBEAT);
      work.run();
      fitness.now();
    }
    return fitness.now().nanos();
  }

  private void keepUp() {
    applied = last;
    written = last;
    last += 1_000;
  }

  @Test
  void busyMember_alwaysTrailsALittle_hasNoDelay() {
    assertThat(delayAfter(60, this::keepUp)).isZero();
  }

  @Test
  void applyHangs_isUnfitAndThenSick_untilItHasKeptUpForAWhile() {
    assertThat(delayAfter(3, () -> written = ++last)).isGreaterThan(UNFIT_NANOS);
    assertThat(fitness.sickness()).isEmpty();
    assertThat(delayAfter(60, () -> {})).isGreaterThan(Duration.ofMinutes(1).toNanos());
    assertThat(fitness.sickness()).contains(Cause.APPLY);

    assertThat(delayAfter(9, this::keepUp)).isLessThan(DOUBTFUL_NANOS);
    assertThat(fitness.sickness()).isEmpty();
  }

  @Test
  void logWriteHangs_whileTheOthersCommit_isUnfit() {
    assertThat(delayAfter(8, () -> applied = last += 1_000)).isGreaterThan(UNFIT_NANOS);
    assertThat(fitness.sickness()).contains(Cause.LOG_WRITE);
  }

  @Test
  void logReadHangs_isUnfit() {
    reads.onBegin(ticker.nanos());

    assertThat(delayAfter(3, () -> {})).isGreaterThan(UNFIT_NANOS);
    assertThat(fitness.now().cause()).isEqualTo(Cause.LOG_READ);
    assertThat(fitness.now().slowsAnyQuorum()).isFalse();
  }

  @Test
  void logReads_eachTakeHalfASecond_addUp() {
    for (int i = 0; i < 8; i++) {
      reads.onBegin(ticker.nanos());
      ticker.advance(Duration.ofMillis(500));
      reads.onEnd(ticker.nanos());
      fitness.now();
    }

    assertThat(fitness.now().nanos()).isGreaterThan(UNFIT_NANOS);
  }

  @Test
  void oneLargeEntry_makesUnfitButNotSick() {
    written = ++last;

    assertThat(delayAfter(30, () -> steps += 100)).isGreaterThan(UNFIT_NANOS);
    assertThat(fitness.sickness()).isEmpty();
  }

  @Test
  void oneLargeEntry_hasBeenApplied_leavesADebtThatIsNotOngoing() {
    written = ++last;
    delayAfter(5, () -> steps += 100);
    assertThat(fitness.now().isOngoing()).isTrue();

    assertThat(delayAfter(1, this::keepUp)).isGreaterThan(UNFIT_NANOS);
    assertThat(fitness.now().isOngoing()).isFalse();
  }

  @Test
  void successor_hasFinishedTheSameLongEntry_isFitterOnlyIfTheLeaderTakesSecondsLonger() {
    written = ++last;
    long leader = delayAfter(8, () -> steps += 100);

    Successor soon = new Successor(MemberId.of("a"), delayAfter(2, this::keepUp), 0);
    Successor later = new Successor(soon.id(), delayAfter(2, this::keepUp), 0);

    assertThat(soon.isFitterThan(leader + Duration.ofSeconds(2).toNanos())).isFalse();
    assertThat(later.isFitterThan(leader + Duration.ofSeconds(4).toNanos())).isTrue();
  }

  @Test
  void applyWaitsForEachBatch_isSickHoweverLargeTheBatchesAre() {
    for (int i = 0; i < 8; i++) {
      delayAfter(1, () -> written = last += 1_000);
      applied = last - 1;
    }

    assertThat(fitness.sickness()).contains(Cause.APPLY);
  }

  @Test
  void oneStallOfFourSeconds_isNoSickness() {
    delayAfter(4, () -> written = ++last);

    delayAfter(
        10,
        () -> {
          keepUp();
          assertThat(fitness.sickness()).isEmpty();
        });
  }

  @Test
  void processIsPausedOnce_staysFit() {
    delayAfter(1, this::keepUp);

    ticker.advance(Duration.ofMinutes(1));

    assertThat(fitness.now().nanos()).isLessThan(UNFIT_NANOS);
  }

  @Test
  void applyIsSlow_slowsAQuorumOnlyOnceTheLogIsSlowToo() {
    delayAfter(3, () -> written = ++last);
    assertThat(fitness.now().slowsAnyQuorum()).isFalse();

    delayAfter(1, () -> last++);

    assertThat(fitness.now().cause()).isEqualTo(Cause.APPLY);
    assertThat(fitness.now().slowsAnyQuorum()).isTrue();
  }

  @Test
  void logWriteHangs_isHiddenByFollowersUntilItFillsTheMemory() {
    delayAfter(60, () -> applied = ++last);
    assertThat(fitness.now().isHiddenByFollowers()).isTrue();

    isFilling = true;
    delayAfter(2, () -> applied = ++last);

    assertThat(fitness.now().isHiddenByFollowers()).isFalse();
  }

  @Test
  void voteIsSavedSlowly_slowsAnyQuorum() {
    votes.onBegin(ticker.nanos());

    assertThat(delayAfter(3, () -> {})).isGreaterThan(UNFIT_NANOS);
    assertThat(fitness.now().slowsAnyQuorum()).isTrue();
  }

  @Test
  void successor_withADebtOfItsOwn_isFitterOnlyThanALeaderThatHangs() {
    Successor lucky = new Successor(MemberId.of("a"), DOUBTFUL_NANOS, 0);

    assertThat(lucky.isFitterThan(Delay.DEBT_NANOS_MAX)).isFalse();
    assertThat(lucky.isFitterThan(Delay.DEBT_NANOS_MAX + 1)).isTrue();
    assertThat(new Successor(lucky.id(), 0, 0).isFitterThan(UNFIT_NANOS)).isTrue();
  }

  @Test
  void successors_areRankedByFitnessAndThenByTheirLogs() {
    Successor stalled = new Successor(MemberId.of("a"), UNFIT_NANOS, 0);
    Successor behind = new Successor(MemberId.of("b"), 0, 5);
    Successor busy = new Successor(MemberId.of("c"), DOUBTFUL_NANOS - 1, 1);

    assertThat(Stream.of(stalled, behind, busy).sorted(Successor.BEST_FIRST))
        .containsExactly(busy, behind, stalled);
  }
}
