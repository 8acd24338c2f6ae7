package io.replistore.raft;

import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The checks that no declaration of an option expresses. Each throws an {@link
 * InvalidConfigException} naming the option.
 */
final class ConfigChecks {
  /** The names that the Raft implementation accepts for a group. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,63}");

  /** On a slow network, a larger request would delay heartbeats until another leader is elected. */
  private static final int REQUEST_BYTES_CEILING = 8 << 20;

  private ConfigChecks() {}

  static <T> T require(String option, @Nullable T value) {
    if (value == null) {
      throw new InvalidConfigException(option, "", "must be given");
    }
    return value;
  }

  static void requireClusterName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new InvalidConfigException(
          "clusterName",
          name,
          "must be a letter and up to 63 letters, digits, hyphens or underscores");
    }
  }

  static void requireLimits(StoreLimits limits) {
    requireAtMost("limits.requestBytesMax", limits.requestBytesMax(), REQUEST_BYTES_CEILING);
  }

  static void requirePort(String option, int value) {
    if (value < 1) {
      throw new InvalidConfigException(option, Integer.toString(value), "must be at least 1");
    }
    requireAtMost(option, value, 65_535);
  }

  private static void requireAtMost(String option, long value, long max) {
    if (value > max) {
      throw new InvalidConfigException(option, Long.toString(value), "must be at most " + max);
    }
  }
}
