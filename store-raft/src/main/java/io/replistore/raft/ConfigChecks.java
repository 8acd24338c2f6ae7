package io.replistore.raft;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.context.CommonOptions;
import io.replistore.raft.internal.common.wire.MemberSettings;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates option values. Each check throws an {@link InvalidConfigException} naming the option.
 */
final class ConfigChecks {
  /** The names that the Raft implementation accepts for a group. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,63}");

  private static final Duration ELECTION_TIMEOUT_MIN = Duration.ofMillis(50);
  private static final Duration ELECTION_TIMEOUT_MAX = Duration.ofMinutes(1);

  /** On a slow network, a larger request would delay heartbeats until another leader is elected. */
  private static final int REQUEST_BYTES_CEILING = 8 << 20;

  private static final Pattern ZONE =
      Pattern.compile("[\\x20-\\x7e]{0," + MemberSettings.ZONE_CHARS_MAX + "}");

  private ConfigChecks() {}

  /** Checks the numeric and duration options. */
  static void requireRanges(RaftStoreConfig config) {
    requirePort("bindPort", config.bindPort());
    requireRange(
        "electionTimeout", config.electionTimeout(), ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX);
    requireRange(
        "requestTimeout", config.requestTimeout(), Duration.ofMillis(1), Duration.ofDays(1));
    requireRange("catchUpTimeout", config.catchUpTimeout(), Duration.ZERO, Duration.ofDays(1));
    CommonOptions.of(config);
    requireAtMost(
        "limits.requestBytesMax", config.limits().requestBytesMax(), REQUEST_BYTES_CEILING);
    requireAtLeast("snapshotEntries", config.snapshotEntries(), 1);
    requireAtLeast("snapshotLogBytes", config.snapshotLogBytes(), 1);
    requireAtLeast("snapshotBytesPerSecond", config.snapshotBytesPerSecond(), 1 << 20);
    requireAtLeast(
        "rocksDbMemoryBytes", config.rocksDbMemoryBytes(), MemoryBudget.ROCKSDB_BYTES_MIN);
    requireAtLeast("cacheBytes", config.cacheBytes(), 0);
    if (!config.corruptionCheckInterval().isZero()) {
      requireRange(
          "corruptionCheckInterval",
          config.corruptionCheckInterval(),
          Duration.ofMillis(100),
          Duration.ofDays(30));
    }
    if (config.finalizeUpgradeAfter().isNegative()) {
      throw new InvalidConfigException(
          "finalizeUpgradeAfter", config.finalizeUpgradeAfter().toString(), "must not be negative");
    }
    requireAutopilot(config);
  }

  /** Checks the autopilot options. */
  private static void requireAutopilot(RaftStoreConfig config) {
    config
        .voters()
        .ifPresent(number -> {
          if (number < 1 || number > MemberSettings.VOTERS_MAX || number % 2 == 0) {
            throw new InvalidConfigException(
                "voters", Integer.toString(number), "must be 1, 3, 5 or 7");
          }
        });
    requireRange(
        "autopilotGracePeriod",
        config.autopilotGracePeriod(),
        Duration.ofSeconds(1),
        Duration.ofDays(30));
    requireAtLeast("learnersMax", config.learnersMax(), 0);
    requireAtMost("learnersMax", config.learnersMax(), MemberTable.LEARNERS_MAX);
    if (!ZONE.matcher(config.zone()).matches()) {
      throw new InvalidConfigException(
          "zone", config.zone(), "must be at most 64 printable ASCII characters");
    }
  }

  static <T> T require(String option, @Nullable T value) {
    if (value == null) {
      throw new InvalidConfigException(option, MessageText.NOTHING, "must be given");
    }
    return value;
  }

  static String requireName(String option, @Nullable String value) {
    String name = require(option, value);
    if (!NAME.matcher(name).matches()) {
      throw new InvalidConfigException(
          option, name, "must be a letter and up to 63 letters, digits, hyphens or underscores");
    }
    return name;
  }

  static void requireRange(String option, Duration value, Duration min, Duration max) {
    if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
      throw new InvalidConfigException(
          option, value.toString(), "must be from " + min + " to " + max);
    }
  }

  static void requirePort(String option, int value) {
    requireAtLeast(option, value, 1);
    requireAtMost(option, value, 65_535);
  }

  static void requireAtLeast(String option, long value, long min) {
    if (value < min) {
      throw new InvalidConfigException(option, Long.toString(value), "must be at least " + min);
    }
  }

  static void requireAtMost(String option, long value, long max) {
    if (value > max) {
      throw new InvalidConfigException(option, Long.toString(value), "must be at most " + max);
    }
  }
}
