package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

class DeadlineTest {
  private final ManualTicker clock = new ManualTicker();

  @Test
  void left_countsDownToZero_andStaysAtZero() {
    Deadline deadline = Deadline.after(Duration.ofSeconds(3), clock);

    clock.advance(Duration.ofSeconds(1));
    assertThat(deadline.left()).isEqualTo(Duration.ofSeconds(2));
    assertThat(deadline.isOver()).isFalse();

    clock.advance(Duration.ofSeconds(2));
    assertThat(deadline.isOver()).isTrue();

    clock.advance(Duration.ofSeconds(1));
    assertThat(deadline.left()).isZero();
  }

  @Test
  void after_timeoutTooLongToAdd_meansNever() {
    clock.advance(Duration.ofDays(1));
    Deadline deadline = Deadline.after(ChronoUnit.FOREVER.getDuration(), clock);

    assertThat(deadline.isOver()).isFalse();
    assertThat(deadline.left()).isGreaterThan(Duration.ofDays(100 * 365));
  }
}
