package io.replistore.raft.internal.data.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.Failure;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class RaftReadBarrierTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final MemberId OTHER = MemberId.of("b");

  private final ManualTicker ticker = new ManualTicker();
  private final LeaderTracker leadership = new LeaderTracker(MemberId.of("a"));
  private final FakePort port = new FakePort();
  private final RaftReadBarrier barrier =
      new RaftReadBarrier(
          leadership,
          new LeaderLease(leadership, port, ticker, Duration.ofSeconds(1), false),
          port,
          MemberClock.of(ticker, Runnable::run),
          3);

  @Test
  void await_roundSucceeds_completes() {
    leadership.lead(1);
    CompletableFuture<Void> read = barrier.await(TIMEOUT);
    assertThat(read).isNotDone();

    port.rounds.get(0).onRead(true);
    assertThat(read).isCompleted();
  }

  @Test
  void await_roundInFlight_sharesTheNextOne() {
    leadership.lead(1);
    CompletableFuture<Void> first = barrier.await(TIMEOUT);
    CompletableFuture<Void> second = barrier.await(TIMEOUT);
    CompletableFuture<Void> third = barrier.await(TIMEOUT);
    assertThat(port.rounds).hasSize(1);

    port.rounds.get(0).onRead(true);
    assertThat(first).isCompleted();
    assertThat(second).as("the round began before the read did").isNotDone();
    assertThat(port.rounds).hasSize(2);

    port.rounds.get(1).onRead(true);
    assertThat(second).isCompleted();
    assertThat(third).isCompleted();
    assertThat(port.rounds).hasSize(2);
  }

  @Test
  void await_servedReadersReturn_shareTheNextRoundWithWaitingOnes() {
    leadership.lead(1);
    CompletableFuture<Void> back = barrier.await(TIMEOUT).thenCompose(x -> barrier.await(TIMEOUT));
    CompletableFuture<Void> other = barrier.await(TIMEOUT);
    port.rounds.get(0).onRead(true);
    port.rounds.get(1).onRead(true);

    assertThat(back).isCompleted();
    assertThat(other).isCompleted();
    assertThat(port.rounds).hasSize(2);
  }

  @Test
  void await_withoutLeader_sendsNothingUntilThereIsOne() {
    CompletableFuture<Void> read = barrier.await(TIMEOUT);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(port.rounds).isEmpty();

    leadership.lead(2);
    assertThat(port.rounds).hasSize(1);
    port.rounds.get(0).onRead(true);
    assertThat(read).isCompleted();
  }

  @Test
  void await_noLeaderInTime_fails() {
    CompletableFuture<Void> read = barrier.await(TIMEOUT);
    ticker.advance(TIMEOUT.plus(WaitingReads.SWEEP));

    assertThat(Failure.of(read)).isInstanceOf(NoLeaderException.class);
  }

  @Test
  void await_roundFails_retriesAfterADelay() {
    leadership.lead(1);
    CompletableFuture<Void> read = barrier.await(TIMEOUT);
    port.rounds.get(0).onRead(false);
    assertThat(port.rounds).hasSize(1);

    ticker.advance(Duration.ofMillis(5));
    assertThat(port.rounds).hasSize(2);
    port.rounds.get(1).onRead(true);
    assertThat(read).isCompleted();
  }

  @Test
  void await_noResponseInTime_fails() {
    leadership.lead(1);
    CompletableFuture<Void> read = barrier.await(TIMEOUT);
    ticker.advance(TIMEOUT.plus(WaitingReads.SWEEP));

    assertThat(Failure.of(read)).isInstanceOf(DeadlineExceededException.class);
    port.rounds.get(0).onRead(true);
  }

  @Test
  void await_followersRoundIsSlow_startsAConcurrentOne() {
    leadership.follow(OTHER, 1);
    CompletableFuture<Void> read = barrier.await(TIMEOUT);
    ticker.advance(HedgedRounds.FOLLOWER_DELAY);
    assertThat(port.rounds).hasSize(2);

    port.rounds.get(1).onRead(true);
    assertThat(read).isCompleted();
    port.rounds.get(0).onRead(true);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(port.rounds).as("no read is waiting").hasSize(2);
  }

  @Test
  void await_laterRoundHasOvertakenAHungOne_startsTheNextImmediately() {
    leadership.lead(1);
    CompletableFuture<Void> _ = barrier.await(TIMEOUT);
    ticker.advance(HedgedRounds.LEADER_DELAY);
    port.rounds.get(1).onRead(true);

    CompletableFuture<Void> _ = barrier.await(TIMEOUT);

    assertThat(port.rounds).hasSize(3);
  }

  @Test
  void await_readsKeepTimingOutBehindAHungRound_startsAConcurrentOne() {
    leadership.lead(1);

    for (int i = 0; i < 3; i++) {
      CompletableFuture<Void> _ = barrier.await(WaitingReads.SWEEP.multipliedBy(2));
      ticker.advance(WaitingReads.SWEEP);
    }

    assertThat(port.rounds).hasSize(2);
  }

  @Test
  void await_roundsHang_limitsConcurrentRounds() {
    leadership.lead(1);
    CompletableFuture<Void> _ = barrier.await(TIMEOUT);
    ticker.advance(Duration.ofSeconds(4));

    assertThat(port.rounds).hasSize(8);
  }

  @Test
  void await_leaderChangesWhileRoundsHang_startsANewOneImmediately() {
    leadership.follow(OTHER, 1);
    CompletableFuture<Void> read = barrier.await(TIMEOUT);
    ticker.advance(Duration.ofSeconds(4));
    int hanging = port.rounds.size();

    leadership.lead(2);
    assertThat(port.rounds).hasSize(hanging + 1);
    port.rounds.get(hanging).onRead(true);
    assertThat(read).isCompleted();

    // The hung rounds finally complete: they must not count as rounds of this leader.
    port.rounds.subList(0, hanging).forEach(round -> round.onRead(false));
    CompletableFuture<Void> next = barrier.await(TIMEOUT);
    port.rounds.get(hanging + 1).onRead(true);
    assertThat(next).isCompleted();
  }

  /** As after a process pause: the previous leader's response arrives late. */
  @Test
  void await_roundOfThePreviousLeaderSucceedsLate_servesNoLaterRead() {
    leadership.follow(OTHER, 1);
    CompletableFuture<Void> before = barrier.await(TIMEOUT);
    RaftPort.ReadListener late = port.rounds.get(0);
    leadership.follow(MemberId.of("c"), 2);
    CompletableFuture<Void> after = barrier.await(TIMEOUT);

    late.onRead(true);
    assertThat(before).as("the leader was confirmed after this read began").isCompleted();
    assertThat(after).isNotDone();

    late.onRead(true);
    assertThat(after).as("a response counts once, for its own round").isNotDone();
  }

  /** As when an application request overflows its stack and the server keeps running. */
  @Test
  void await_stackOverflows_laterReadsAreStillServed() {
    leadership.lead(1);
    List<RaftPort.ReadListener> lost = new ArrayList<>();
    boolean[] isStackFull = {false};
    Ticker full = new FullStackTicker(ticker, () -> isStackFull[0]);
    RaftReadBarrier unlucky =
        new RaftReadBarrier(
            leadership,
            new LeaderLease(leadership, port, ticker, Duration.ofSeconds(1), false),
            (view, listener) -> {
              if (isStackFull[0]) {
                lost.add(listener);
                throw new StackOverflowError("of the test");
              }
              port.readIndex(listener);
            },
            MemberClock.of(full, Runnable::run),
            3);
    CompletableFuture<Void> before = unlucky.await(TIMEOUT);
    port.rounds.get(0).onRead(true);
    assertThat(before).isCompleted();

    isStackFull[0] = true;
    assertThatThrownBy(() -> unlucky.await(TIMEOUT)).isInstanceOf(StackOverflowError.class);
    isStackFull[0] = false;
    CompletableFuture<Void> after = unlucky.await(TIMEOUT);
    port.rounds.get(1).onRead(true);
    assertThat(after).isCompleted();

    // The round may still have been sent.
    lost.get(0).onRead(true);
    lost.get(0).onRead(false);
    CompletableFuture<Void> last = unlucky.await(TIMEOUT);
    port.rounds.get(2).onRead(true);
    assertThat(last).isCompleted();
  }

  /** Fails to set timers while the stack is full. */
  private record FullStackTicker(Ticker real, BooleanSupplier isFull) implements Ticker {
    @Override
    public long nanos() {
      return real.nanos();
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
      if (isFull.getAsBoolean()) {
        throw new StackOverflowError("of the test");
      }
      return real.schedule(delay, task);
    }
  }

  @Test
  void await_leaseRenewalHangs_startsAConcurrentRound() {
    leadership.lead(1);
    port.leading = true;
    RaftReadBarrier leased =
        new RaftReadBarrier(
            leadership,
            new LeaderLease(leadership, port, ticker, Duration.ofSeconds(1), true),
            port,
            MemberClock.of(ticker, Runnable::run),
            3);
    CompletableFuture<Void> first = leased.await(TIMEOUT);
    port.rounds.get(0).onRead(true);
    assertThat(first).isCompleted();
    ticker.advance(Duration.ofMillis(500));
    assertThat(leased.await(TIMEOUT)).as("served by the half-expired lease").isCompleted();
    assertThat(port.rounds).hasSize(2);

    ticker.advance(Duration.ofMillis(500));
    CompletableFuture<Void> read = leased.await(TIMEOUT);
    ticker.advance(HedgedRounds.LEADER_DELAY);
    port.rounds.get(2).onRead(true);
    assertThat(read).isCompleted();
  }

  @Test
  void close_failsPendingAndNewReads() {
    leadership.lead(1);
    CompletableFuture<Void> read = barrier.await(TIMEOUT);
    barrier.close(new StoreClosedException());

    assertThat(Failure.of(read)).isInstanceOf(StoreClosedException.class);
    assertThat(Failure.of(barrier.await(TIMEOUT))).isInstanceOf(StoreClosedException.class);
  }

  @Test
  void await_tooManyPending_isRejected() {
    leadership.lead(1);
    for (int i = 0; i < 3; i++) {
      assertThat(barrier.await(TIMEOUT)).isNotDone();
    }

    assertThat(Failure.of(barrier.await(TIMEOUT)))
        .isInstanceOfSatisfying(
            OverloadedException.class,
            e -> {
              assertThat(e.limit()).isEqualTo("waitingReadsMax");
              assertThat(e.maximum()).isEqualTo(3);
            });

    port.rounds.get(0).onRead(true);
    assertThat(barrier.await(TIMEOUT)).isNotDone();
  }
}
