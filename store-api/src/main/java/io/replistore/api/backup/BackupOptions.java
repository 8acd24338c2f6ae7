package io.replistore.api.backup;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;

/**
 * Options for a backup: its content and its rate limit.
 *
 * <pre>{@code
 * store.maintenance().backup(file, o -> o.withoutHistory().bytesPerSecondMax(20 << 20));
 * }</pre>
 *
 * @param withHistory whether to include the earlier versions of keys that are not compacted
 * @param bytesPerSecondMax the maximum write rate, in bytes/s; positive
 * @param timeout how long to wait until this member can serve a linearizable read; empty for the
 *     store's default. It does not limit how long the writing takes
 */
public record BackupOptions(
    boolean withHistory, long bytesPerSecondMax, Optional<Duration> timeout) {
  private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

  /** By default, a backup includes the history, and is written with at most 200 MiB/s. */
  public static final BackupOptions DEFAULT = new BackupOptions(true, 200L << 20, Optional.empty());

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if {@code bytesPerSecondMax} is not positive
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public BackupOptions {
    if (bytesPerSecondMax < 1) {
      throw new InvalidArgumentException(
          "bytesPerSecondMax", Long.toString(bytesPerSecondMax), "must be at least 1");
    }
    timeout.ifPresent(BackupOptions::check);
  }

  private static void check(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(TIMEOUT_MAX) > 0) {
      throw new InvalidDurationException("timeout", timeout, TIMEOUT_MAX);
    }
  }

  /**
   * Omits the history: each key has only its latest version. The backup is smaller, and can only be
   * restored at its own revision.
   */
  public BackupOptions withoutHistory() {
    return new BackupOptions(false, bytesPerSecondMax, timeout);
  }

  /**
   * Limits the write rate to {@code bytes} per second, to leave disk and network bandwidth for
   * other work.
   *
   * @throws InvalidArgumentException if {@code bytes} is not positive
   */
  public BackupOptions bytesPerSecondMax(long bytes) {
    return new BackupOptions(withHistory, bytes, timeout);
  }

  /**
   * Waits at most {@code wait} until this member can serve a linearizable read.
   *
   * @throws InvalidDurationException if {@code wait} is not positive, or longer than a day
   */
  public BackupOptions timeout(Duration wait) {
    return new BackupOptions(withHistory, bytesPerSecondMax, Optional.of(wait));
  }
}
