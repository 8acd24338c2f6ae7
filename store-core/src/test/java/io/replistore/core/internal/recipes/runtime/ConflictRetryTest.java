package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConflictRetryTest {
  private final List<Long> pauses = new ArrayList<>();
  private final ConflictRetry retry = ConflictRetry.ofTransactions(pauses::add);

  @Test
  void pause_notAfterTheFirstConflicts_thenTheLimitDoublesToItsMaximum() {
    for (int i = 0; i < ConflictRetry.IMMEDIATE; i++) {
      retry.pause();
      assertThat(retry.isImmediate()).isTrue();
    }
    assertThat(pauses).isEmpty();

    for (int i = 0; i < 1_000; i++) {
      retry.pause();
      assertThat(retry.isImmediate()).isFalse();
    }

    for (int i = 0; i < 8; i++) {
      assertThat(pauses.get(i)).isLessThan(Duration.ofMillis(1L << i).toNanos());
    }
    assertThat(pauses).allMatch(nanos -> nanos < Duration.ofMillis(128).toNanos());
    assertThat(pauses).anyMatch(nanos -> nanos > Duration.ofMillis(64).toNanos());
  }

  @Test
  void pause_interrupted_isUnavailableAndTheFlagStays() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(retry::pause).isInstanceOf(UnavailableException.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
