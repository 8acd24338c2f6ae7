package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LessorOptionsTest {
  @Test
  void withTick_changesOnlyTheTick() {
    LessorOptions options = LessorOptions.DEFAULT.withTick(Duration.ofMillis(1));
    assertThat(options.tick()).isEqualTo(Duration.ofMillis(1));
    assertThat(options.withTick(LessorOptions.DEFAULT.tick())).isEqualTo(LessorOptions.DEFAULT);
  }

  @Test
  void withTick_belowAMillisecond_isRejected() {
    assertThatThrownBy(() -> LessorOptions.DEFAULT.withTick(Duration.ofNanos(999_999)))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void create_aBoundOfZero_isRejected() {
    Duration second = Duration.ofSeconds(1);
    assertThatThrownBy(() ->
            new LessorOptions(second, 0, 1, second, second, second, second, 1, 1, 1, second, 1))
        .isInstanceOfSatisfying(
            InvalidConfigException.class, e -> assertThat(e.option()).isEqualTo("expireIdsMax"));
    assertThatThrownBy(() ->
            new LessorOptions(
                second, 1, 1, Duration.ZERO, second, second, second, 1, 1, 1, second, 1))
        .isInstanceOf(InvalidConfigException.class);
  }
}
