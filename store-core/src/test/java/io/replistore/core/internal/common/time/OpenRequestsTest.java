package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.time.CountingTicker;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenRequestsTest {
  private final ManualTicker ticker = new ManualTicker();
  private final List<Long> ended = new ArrayList<>();
  private final CountingTicker counting = new CountingTicker(ticker);
  private final OpenRequests<One> requests = new OpenRequests<>(counting, Duration.ZERO);

  /** Counts the timers, and can be made to fail when one is set. */
  private static final class CountingTicker implements Ticker {
    final Ticker real;
    int timers;
    boolean isStackFull;

    CountingTicker(Ticker real) {
      this.real = real;
    }

    @Override
    public long nanos() {
      return real.nanos();
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
      if (isStackFull) {
        throw new StackOverflowError("thrown by the test");
      }
      timers++;
      return real.schedule(delay, task);
    }
  }

  private final class One implements OpenRequests.Request {
    final long millis;
    final long deadlineNanos;

    One(long millis) {
      this.millis = millis;
      this.deadlineNanos = Nanos.plus(ticker.nanos(), Nanos.ofMillis(millis));
    }

    @Override
    public long deadlineNanos() {
      return deadlineNanos;
    }

    @Override
    public void expire() {
      ended.add(millis);
    }
  }

  @Test
  void tenThousandTimeOutOneAfterTheOther_areNotScannedEveryMillisecond() {
    for (int i = 0; i < 10_000; i++) {
      requests.add(new One(1 + i / 2));
    }

    ticker.advance(Duration.ofMillis(5_001));

    assertThat(ended).hasSize(10_000);
    assertThat(counting.timers).isLessThan(1_000);
  }

  private One add(long millis) {
    One one = new One(millis);
    requests.add(one);
    return one;
  }

  @Test
  void add_deadlinePasses_timesOut() {
    add(70);
    add(50);
    add(60);
    ticker.advance(Duration.ofMillis(49));
    assertThat(ended).isEmpty();
    ticker.advance(Duration.ofMillis(1));
    assertThat(ended).containsExactly(50L);
    ticker.advance(Duration.ofMillis(20));
    assertThat(ended).containsExactly(50L, 60L, 70L);
    assertThat(requests.isEmpty()).isTrue();
  }

  @Test
  void add_withGrace_timesOutAfterTheGracePeriod() {
    OpenRequests<One> withGrace = new OpenRequests<>(ticker, Duration.ofMillis(20));
    withGrace.add(new One(50));
    ticker.advance(Duration.ofMillis(69));
    assertThat(ended).isEmpty();
    ticker.advance(Duration.ofMillis(1));
    assertThat(ended).containsExactly(50L);
  }

  @Test
  void add_deadlineHasPassed_timesOutAtOnce() {
    add(-5);
    ticker.advance(Duration.ZERO);
    assertThat(ended).containsExactly(-5L);
  }

  @Test
  void add_manyThatGetResponses_oneTimerForEachTimeout() {
    for (int i = 0; i < 1_000; i++) {
      One one = add(500);
      ticker.advance(Duration.ofMillis(1));
      requests.remove(one);
    }
    assertThat(ended).isEmpty();
    assertThat(counting.timers).isLessThanOrEqualTo(3);
  }

  @Test
  void add_earlierDeadlinesAddedLater_timersDoNotAccumulate() {
    for (int i = 0; i < 100; i++) {
      add(1_000 - i);
    }
    ticker.advance(Duration.ofSeconds(2));
    assertThat(ended).hasSize(100);
    assertThat(counting.timers).isLessThanOrEqualTo(200);
  }

  /** As when the application's stack overflows. */
  private void addWithoutTimer(long millis) {
    counting.isStackFull = true;
    assertThatThrownBy(() -> add(millis)).isInstanceOf(StackOverflowError.class);
    counting.isStackFull = false;
  }

  @Test
  void add_timerCannotBeSet_theNextOneSetsIt() {
    addWithoutTimer(50);
    add(60);
    ticker.advance(Duration.ofMillis(60));
    assertThat(ended).containsExactlyInAnyOrder(50L, 60L);
  }

  @Test
  void add_timerCannotBeSet_earlierRequestsStillTimeOut() {
    add(60);
    addWithoutTimer(50);
    ticker.advance(Duration.ofMillis(60));
    assertThat(ended).containsExactlyInAnyOrder(50L, 60L);
  }

  @Test
  void add_infiniteTimeout_setsNoTimer() {
    add(Long.MAX_VALUE);
    ticker.advance(Duration.ofDays(365));
    assertThat(ended).isEmpty();
    assertThat(counting.timers).isZero();
  }
}
