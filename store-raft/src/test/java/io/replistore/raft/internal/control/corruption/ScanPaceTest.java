package io.replistore.raft.internal.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScanPaceTest {
  private static final long MILLISECOND = 1_000_000;

  private final ManualTicker clock = new ManualTicker();
  private final ScanPace pace = new ScanPace(clock, () -> false);

  @Test
  void pauseAfter_memberHasJustStarted_isLongerForThirtySeconds() {
    clock.advance(Duration.ofSeconds(29));
    assertThat(pace.pauseAfter(MILLISECOND)).hasMillis(45);

    clock.advance(Duration.ofSeconds(1));
    assertThat(pace.pauseAfter(MILLISECOND)).hasMillis(9);
  }

  @Test
  void pauseAfter_sliceHasWaitedForTheCpu_isBounded() {
    assertThat(pace.pauseAfter(1_000 * MILLISECOND)).hasMillis(100);

    clock.advance(Duration.ofMinutes(1));
    assertThat(pace.pauseAfter(1_000 * MILLISECOND)).hasMillis(20);
  }

  @Test
  void pauseAfter_urgentScan_isZeroEvenAfterAStart() {
    assertThat(new ScanPace(clock, () -> true).pauseAfter(MILLISECOND)).isZero();
  }
}
