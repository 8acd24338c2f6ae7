package io.replistore.api.kv;

import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;

/** Validates the timeout of request options. */
final class Timeouts {
  private static final Duration MAX = Duration.ofDays(1);

  private Timeouts() {}

  static void check(Optional<Duration> timeout) {
    timeout.ifPresent(Timeouts::positive);
  }

  static Duration positive(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(MAX) > 0) {
      throw new InvalidDurationException("timeout", timeout, MAX);
    }
    return timeout;
  }
}
