package io.replistore.api.admin;

import io.replistore.api.internal.Runbook;

/**
 * A condition that may need an operator's attention; see {@link Admin#problems}.
 *
 * @param kind what was found; {@link #code} is more specific
 * @param severity whether an operator should act
 * @param namespace the recipe's namespace as UTF-8, relative to the store that was asked; empty for
 *     that store's own recipes
 * @param name the recipe's name, a job's ID or a configuration's prefix; for {@link Kind#UNCHECKED}
 *     the list, such as {@code queues}, or the {@link #code} of a health problem; empty for the
 *     quota
 * @param recipeKind the name of a {@link LockKind} or a {@link QueueKind}; empty for other subjects
 * @param description a human-readable line that names the subject, and quotes no stored value
 */
public record Problem(
    Kind kind,
    Severity severity,
    String namespace,
    String name,
    String recipeKind,
    String description) {
  /**
   * Returns what was found. For a recipe or the quota, this is the name of the {@link #kind}. For
   * the health of the store, it is the name of an {@link io.replistore.api.cluster.Alarm}, or one
   * of {@code DATA_LOST}, {@code NO_QUORUM}, {@code NO_LEADER}, {@code NOT_READY}, {@code
   * MEMBER_STOPPED}, {@code MEMBER_DOWN} and {@code MEMBER_BEHIND}. Later releases may add codes.
   *
   * <p>Health problems come first among those of their severity. They have the kind {@link
   * Kind#UNCHECKED}, so that an exhaustive {@code switch} over the kinds keeps working. They are
   * warnings, except in these cases:
   *
   * <ul>
   *   <li>{@code NO_LEADER}: a failover has just begun.
   *   <li>{@code NOT_READY}: the member has a leader, and is joining or catching up.
   *   <li>{@code MEMBER_DOWN}: the member has been unreachable for less than 5 minutes, or is a
   *       learner that has not responded yet. A return for less than a minute, as in a crash loop,
   *       does not restart that time. A running member that is rejected or disconnected is a
   *       warning at once.
   *   <li>{@code MEMBER_BEHIND}: the member is catching up.
   *   <li>{@code DUPLICATE_NAME}, which overlapping instances raise in a deployment.
   * </ul>
   *
   * <p>The alarm {@code CONFIG_REJECTED} is listed only while this member rejects no configuration
   * itself.
   *
   * <p>The description of a health problem may end with details, which can have paths and the
   * messages of exceptions. This member's reason appears there only if the caller may read all
   * keys, or if the member is not ready, because the gateway's {@code /readyz} then returns it to
   * anyone.
   */
  public String code() {
    return kind == Kind.UNCHECKED && name.matches("[A-Z_]+") ? name : kind.name();
  }

  /**
   * Returns the section of the manual that has the next steps, such as {@code
   * docs/operations/on-call.md#a-lock-is-stuck}.
   */
  public String runbook() {
    return Runbook.sectionFor(code());
  }

  /** The kind of problem. Later releases may add kinds. */
  public enum Kind {
    /**
     * The data uses at least 80 % of the quota, without reclaimable history. Clients do not report
     * this.
     */
    QUOTA_FILLING,
    /**
     * A lock or a semaphore has had the same holder for a minute, with or without waiters. For a
     * semaphore without waiters, this is information. The lock of Spring Integration's {@code
     * LockRegistryLeaderInitiator} is not listed.
     */
    LOCK_STUCK,
    /**
     * A job's next run is a minute late, or 15 minutes while the job runs. A removed job stays
     * listed for 30 days, unless it is dismissed. This is information if the job is over a day
     * late, this instance does not schedule it, and its election or group has no candidates.
     */
    JOB_OVERDUE,
    /**
     * A job has missed or failed runs. They are listed until a later run succeeds, and for at least
     * a day unless they were merely interrupted. After a later success, a failed run is
     * information, and a missed run stays a warning.
     */
    JOB_FAILED,
    /** Partitions of a group have no owner. In the first minute, this is information. */
    PARTITIONS_UNOWNED,
    /** A queue has dead letters. */
    DEAD_LETTERS,
    /** A queue's oldest item is at least a minute old. */
    QUEUE_STALLED,
    /** This instance rejects the stored values of a configuration. */
    CONFIG_REJECTED,
    /**
     * A configuration has keys that no view on this instance reads. In the first hour after their
     * put, this is information.
     */
    CONFIG_UNREAD,
    /**
     * A configuration has changed in the last hour. This is information, because a valid value may
     * still be harmful.
     */
    CONFIG_CHANGED,
    /**
     * A check has failed or has reached a limit, so problems may be missing. This is information if
     * it reached a limit or was denied. A failed check of the store's health has this kind too, and
     * a {@link Problem#code} of its own.
     */
    UNCHECKED
  }

  /** Indicates whether an operator should act. */
  public enum Severity {
    /** The problem needs attention. */
    WARNING,
    /** The condition may explain an incident, but also occurs in a healthy application. */
    INFO
  }
}
