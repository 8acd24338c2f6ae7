package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogThrottleTest {
  @ParameterizedTest
  @ValueSource(longs = {0, -100, Long.MAX_VALUE - 5})
  void isDue_anyClockOrigin_atOnceAndThenOncePerInterval(long origin) {
    AtomicLong nanos = new AtomicLong(origin);
    LogThrottle throttle = new LogThrottle(nanos::get, Duration.ofNanos(10));

    assertThat(throttle.isDue()).isTrue();
    assertThat(throttle.isDue()).isFalse();
    nanos.addAndGet(9);
    assertThat(throttle.isDue()).isFalse();
    nanos.addAndGet(1);
    assertThat(throttle.isDue()).isTrue();
    nanos.addAndGet(1_000);
    assertThat(throttle.isDue()).isTrue();
    assertThat(throttle.isDue()).isFalse();
  }
}
