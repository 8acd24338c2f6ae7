package io.replistore.core.internal.common.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class NanosTest {
  @Test
  void of_durationThatFits_isExact() {
    assertThat(Nanos.of(Duration.ofSeconds(9_000_000_000L))).isEqualTo(9_000_000_000_000_000_000L);
    assertThat(Nanos.of(Duration.ofNanos(-1))).isEqualTo(-1);
  }

  @Test
  void of_durationThatDoesNotFit_saturates() {
    assertThat(Nanos.of(Duration.ofSeconds(Long.MAX_VALUE))).isEqualTo(Long.MAX_VALUE);
    assertThat(Nanos.ofMillis(Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void plus_sumThatDoesNotFit_saturates() {
    assertThat(Nanos.plus(3, 4)).isEqualTo(7);
    assertThat(Nanos.plus(-3, 4)).isEqualTo(1);
    assertThat(Nanos.plus(3, -4)).isEqualTo(-1);
    assertThat(Nanos.plus(5, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
    assertThat(Nanos.plus(-5, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE - 5);
  }
}
