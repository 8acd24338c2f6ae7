package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SweepTest {
  private static final Duration INTERVAL = Duration.ofMillis(20);

  private final ManualTicker ticker = new ManualTicker();
  private int waiting;
  private int checks;

  /** Each check finds one waiter done. */
  private final Sweep sweep =
      new Sweep(
          ticker,
          INTERVAL,
          () -> {
            checks++;
            waiting--;
          },
          () -> waiting > 0);

  @Test
  void start_severalWaiters_checksUntilNoneIsLeft() {
    waiting = 2;
    sweep.start();
    sweep.start();
    assertThat(checks).isZero();

    ticker.advance(INTERVAL);
    assertThat(checks).isEqualTo(1);
    ticker.advance(INTERVAL.multipliedBy(10));
    assertThat(checks).isEqualTo(2);
  }

  @Test
  void start_withADelay_checksThenUnlessAnotherWaiterIsDueEarlier() {
    waiting = 1;
    sweep.start(INTERVAL.multipliedBy(5));
    ticker.advance(INTERVAL.multipliedBy(4));
    assertThat(checks).isZero();
    ticker.advance(INTERVAL);
    assertThat(checks).isEqualTo(1);

    waiting = 1;
    sweep.start(INTERVAL.multipliedBy(5));
    sweep.start();
    ticker.advance(INTERVAL);
    assertThat(checks).isEqualTo(2);
    ticker.advance(INTERVAL.multipliedBy(10));
    assertThat(checks).as("the later check is dropped").isEqualTo(2);
  }

  @Test
  void start_afterTheLastCheck_beginsAgain() {
    waiting = 1;
    sweep.start();
    ticker.advance(INTERVAL);

    waiting = 1;
    sweep.start();
    ticker.advance(INTERVAL);

    assertThat(checks).isEqualTo(2);
  }

  @Test
  void start_timerCannotBeSet_theNextCallSetsIt() {
    Ticker full =
        new Ticker() {
          private boolean hasFailed;

          @Override
          public long nanos() {
            return ticker.nanos();
          }

          @Override
          public Timer schedule(Duration delay, Runnable task) {
            if (!hasFailed) {
              hasFailed = true;
              throw new StackOverflowError("of the test");
            }
            return ticker.schedule(delay, task);
          }
        };
    Sweep unlucky = new Sweep(full, INTERVAL, () -> checks++, () -> false);
    assertThatThrownBy(unlucky::start).isInstanceOf(StackOverflowError.class);

    unlucky.start();
    ticker.advance(INTERVAL);

    assertThat(checks).isEqualTo(1);
  }

  @Test
  void start_aCheckFails_theNextOneIsMade() {
    Sweep failing =
        new Sweep(
            ticker,
            INTERVAL,
            () -> {
              checks++;
              throw new IllegalStateException("of the test");
            },
            () -> checks < 2);

    failing.start();
    ticker.advance(INTERVAL.multipliedBy(10));

    assertThat(checks).isEqualTo(2);
  }
}
