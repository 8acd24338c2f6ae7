package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AbsoluteTimerTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final ManualTicker clock = new ManualTicker();
  private final AtomicInteger fired = new AtomicInteger();

  /** A clock that advances just before the first timer is set. */
  private final class Moved implements Ticker {
    private boolean isMoved;

    @Override
    public long nanos() {
      return clock.nanos();
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
      if (!isMoved) {
        isMoved = true;
        clock.advance(SECOND);
      }
      return clock.schedule(delay, task);
    }
  }

  @Test
  void set_clockAdvancesConcurrently_firesOnTime() {
    long at = SECOND.multipliedBy(3).toNanos();
    assertThat(AbsoluteTimer.set(new Moved(), at, fired::incrementAndGet)).isPresent();

    clock.advance(SECOND.multipliedBy(2).minusNanos(1));
    assertThat(fired).hasValue(0);
    clock.advance(Duration.ofNanos(1));

    assertThat(fired).hasValue(1);
    clock.advance(SECOND.multipliedBy(10));
    assertThat(fired).hasValue(1);
  }

  @Test
  void set_timeHasPassed_isNotSet() {
    clock.advance(SECOND);

    assertThat(AbsoluteTimer.set(clock, SECOND.toNanos(), fired::incrementAndGet)).isEmpty();
    assertThat(AbsoluteTimer.set(new Moved(), SECOND.toNanos() + 1, fired::incrementAndGet))
        .isEmpty();
  }

  @Test
  void deadline_passesBeforeTheTimerIsSet_fires() {
    Deadline deadline = Deadline.after(SECOND, clock);
    clock.advance(SECOND);

    Ticker.Timer timer = deadline.whenOver(fired::incrementAndGet);

    timer.cancel();
    assertThat(fired).hasValue(1);
    assertThat(deadline.isOver()).isTrue();
  }
}
