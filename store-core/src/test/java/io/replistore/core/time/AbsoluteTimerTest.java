package io.replistore.core.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AbsoluteTimerTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final ManualTicker clock = new ManualTicker();
  private final AtomicInteger rung = new AtomicInteger();

  /** A clock that somebody moves just before a timer is set, the first time. */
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
  void set_theClockIsMovedMeanwhile_ringsInTime() {
    long at = SECOND.multipliedBy(3).toNanos();
    assertThat(AbsoluteTimer.set(new Moved(), at, rung::incrementAndGet)).isPresent();

    clock.advance(SECOND.multipliedBy(2).minusNanos(1));
    assertThat(rung).hasValue(0);
    clock.advance(Duration.ofNanos(1));

    assertThat(rung).hasValue(1);
    clock.advance(SECOND.multipliedBy(10));
    assertThat(rung).hasValue(1);
  }

  @Test
  void set_theTimeIsOver_isNotSet() {
    clock.advance(SECOND);

    assertThat(AbsoluteTimer.set(clock, SECOND.toNanos(), rung::incrementAndGet)).isEmpty();
    assertThat(AbsoluteTimer.set(new Moved(), SECOND.toNanos() + 1, rung::incrementAndGet))
        .isEmpty();
  }

  @Test
  void deadline_isOverBeforeTheTimerIsSet_rings() {
    Deadline deadline = Deadline.after(SECOND, clock);
    clock.advance(SECOND);

    Ticker.Timer timer = deadline.whenOver(rung::incrementAndGet);

    timer.cancel();
    assertThat(rung).hasValue(1);
    assertThat(deadline.isOver()).isTrue();
  }
}
