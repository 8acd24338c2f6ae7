package io.replistore.core.internal.common.duty;

import io.replistore.api.cluster.Alarm;
import java.time.Duration;
import java.util.Optional;

/** The store's background work. The names are stored on disk, and appear in the log. */
public enum DutyKind {
  AUTO_COMPACTION(30, "history is not compacted on schedule"),
  QUOTA_COMPACTION(5, "history is not compacted although the store is near its quota"),
  SPACE_CHECK(5, "the member does not adapt to its free disk space"),
  SPACE_RECLAIM(30, "disk space is not reclaimed"),
  SPACE_RESERVE(10, "the disk reserve is not written"),
  SNAPSHOT(30, "no snapshot is saved, so the Raft log grows"),
  UPGRADE_PROGRESS(10, "the progress of the rollback window is not saved"),
  REVISION_AGES(30, "the ages of revisions are not saved"),
  TOPIC_RETENTION(30, "old messages of a topic are not removed"),
  CONFIG_HISTORY(180, "the histories of deleted configurations are not removed"),
  FIRST_BACKUP(5, "the cluster has no scheduled backup yet"),
  CORRUPTION_CHECK(
      5,
      "data is not verified by the corruption check: start the members that are down, fix those"
          + " that lag, or raise the check interval");

  private final Duration limit;
  private final String problem;

  DutyKind(int limitMinutes, String problem) {
    this.limit = Duration.ofMinutes(limitMinutes);
    this.problem = problem;
  }

  /** How long the work may be due, unless {@link Duty#setInterval} allows more. */
  public Duration limit() {
    return limit;
  }

  String problem() {
    return problem;
  }

  Optional<Alarm> alarm() {
    return switch (this) {
      case CORRUPTION_CHECK -> Optional.of(Alarm.DATA_UNVERIFIED);
      // Only the leader sees the backups, so its job raises NO_BACKUP.
      case FIRST_BACKUP -> Optional.empty();
      default -> Optional.of(Alarm.DUTY_OVERDUE);
    };
  }
}
