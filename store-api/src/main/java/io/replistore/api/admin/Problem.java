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
 * @since 0.6.0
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
   * @since 0.7.0
   */
  public String code() {
    return kind == Kind.UNCHECKED && name.matches("[A-Z_]+") ? name : kind.name();
  }

  /**
   * Returns the section of the manual that has the next steps, such as {@code
   * docs/operations/on-call.md#a-lock-is-stuck}.
   *
   * @since 0.7.0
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
    /** A lock or a semaphore has had the same holder for a minute, with or without waiters. */
    LOCK_STUCK,
    /** A job's next run is a minute late, or 15 minutes while the job runs. */
    JOB_OVERDUE,
    /** A job has missed or failed runs. */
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
    /** A configuration has changed in the last hour. A valid value may still be harmful. */
    CONFIG_CHANGED,
    /**
     * A check has failed or has reached a limit, so problems may be missing. A failed check of the
     * store's health has this kind too, and a {@link Problem#code} of its own.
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
