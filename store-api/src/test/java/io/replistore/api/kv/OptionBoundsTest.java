package io.replistore.api.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.watch.WatchOptions;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The bounds that the options' Javadoc specifies. */
class OptionBoundsTest {
  private static final List<Consumer<Duration>> TIMEOUTS =
      List.of(
          GetOptions.DEFAULT::timeout,
          RangeOptions.DEFAULT::timeout,
          PutOptions.DEFAULT::timeout,
          DeleteOptions.DEFAULT::timeout,
          CompactOptions.DEFAULT::timeout,
          TxnOptions.DEFAULT::timeout);

  @Test
  void timeout_atItsBounds_isAccepted() {
    for (Consumer<Duration> timeout : TIMEOUTS) {
      timeout.accept(Duration.ofNanos(1));
      timeout.accept(Duration.ofDays(1));
    }
  }

  @Test
  void timeout_beyondItsBounds_isRejected() {
    for (Consumer<Duration> timeout : TIMEOUTS) {
      assertRejected(timeout, Duration.ZERO);
      assertRejected(timeout, Duration.ofNanos(-1));
      assertRejected(timeout, Duration.ofDays(1).plusNanos(1));
    }
  }

  @Test
  void progressInterval_beyondItsBounds_isRaisedOrRejected() {
    assertThat(WatchOptions.DEFAULT.progressEvery(Duration.ofNanos(1)).progressInterval())
        .contains(WatchOptions.PROGRESS_INTERVAL_MIN);
    assertRejected(WatchOptions.DEFAULT::progressEvery, Duration.ZERO);
    assertRejected(
        WatchOptions.DEFAULT::progressEvery, WatchOptions.PROGRESS_INTERVAL_MAX.plusNanos(1));
  }

  private static void assertRejected(Consumer<Duration> option, Duration value) {
    assertThatThrownBy(() -> option.accept(value))
        .isInstanceOfSatisfying(
            InvalidDurationException.class, e -> assertThat(e.actual()).isEqualTo(value));
  }

  @Test
  void limit_notPositive_isRejectedWithItsValue() {
    assertThatThrownBy(() -> RangeOptions.DEFAULT.limit(0))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("at least 1: 0");
  }
}
