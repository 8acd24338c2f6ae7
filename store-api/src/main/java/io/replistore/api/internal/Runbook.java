package io.replistore.api.internal;

/** The sections of the manual to which problems and errors refer. */
public final class Runbook {
  private static final String ON_CALL = "docs/operations/on-call.md";

  public static final String QUORUM = ON_CALL + "#there-is-no-quorum";
  public static final String MEMBER = ON_CALL + "#a-member-is-down-or-not-ready";
  public static final String DATA = ON_CALL + "#data-is-lost-or-damaged";

  private Runbook() {}

  /** The section for the code of a problem. */
  public static String sectionFor(String code) {
    return switch (code) {
      case "NO_QUORUM", "NO_LEADER" -> QUORUM;
      case "NOT_READY", "MEMBER_STOPPED", "MEMBER_DOWN", "MEMBER_BEHIND" -> MEMBER;
      case "DATA_LOST", "DATA_SET_ASIDE", "CORRUPT", "CLUSTER_ID_MISMATCH" -> DATA;
      case "NO_SPACE", "LOW_DISK_SPACE" -> ON_CALL + "#the-store-or-a-disk-is-full";
      case "NO_BACKUP" -> ON_CALL + "#backups-fail";
      case "RECIPE_BLOCKED" -> ON_CALL + "#a-recipe-is-blocked";
      case "SLOW_DISK", "SLOW_NETWORK" -> ON_CALL + "#calls-are-slow-or-work-has-moved";
      case "LOCK_STUCK" -> ON_CALL + "#a-lock-is-stuck";
      case "JOB_FAILED", "JOB_OVERDUE", "PARTITIONS_UNOWNED" -> ON_CALL + "#a-job-did-not-run";
      case "DEAD_LETTERS", "QUEUE_STALLED" -> ON_CALL + "#a-queue-grows-or-has-dead-letters";
      case "CONFIG_CHANGED", "CONFIG_REJECTED", "CONFIG_UNREAD" ->
          ON_CALL + "#a-flag-is-harmful-or-has-no-effect";
      case "QUOTA_FILLING" -> ON_CALL + "#the-quota-is-filling";
      case "UNCHECKED" -> ON_CALL;
      default -> "docs/reference/health.md#alarms";
    };
  }
}
