package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  @Test
  void next_doublesUpToFiveSeconds_andStaysInTheUpperHalfOfItsLimit() {
    Backoff delay = new Backoff();
    for (int round = 0; round < 100; round++) {
      for (long millis : new long[] {100, 200, 400, 800, 1_600, 3_200, 5_000, 5_000}) {
        Duration limit = Duration.ofMillis(millis);
        assertThat(delay.next()).isGreaterThan(limit.dividedBy(2)).isLessThanOrEqualTo(limit);
      }
      delay.reset();
    }
  }

  @Test
  void next_manyFailTogether_retryAtDifferentTimes() {
    assertThat(Stream.generate(() -> new Backoff().next().toMillis()).limit(1_000).distinct())
        .hasSizeGreaterThan(25);
  }
}
