package io.replistore.api.backup;

import java.time.Instant;
import java.util.Optional;

/**
 * The status of scheduled backups, as far as one member knows. Counters start at zero when the
 * backups are scheduled on that member.
 *
 * @param isInCharge whether this member makes the backups, because it is the leader
 * @param isLate whether this member is in charge, and the newest backup is older than twice the
 *     interval. {@link io.replistore.api.cluster.Alarm#NO_BACKUP} is raised then, and also while
 *     {@code lastFailure} is present
 * @param newest when the newest complete backup was started; empty if there is none, or if this
 *     member has not been in charge yet
 * @param made the number of backups that this member has made
 * @param failed the number of failed attempts on this member
 * @param lastFailure why the last attempt failed; empty if it succeeded
 */
public record BackupStatus(
    boolean isInCharge,
    boolean isLate,
    Optional<Instant> newest,
    long made,
    long failed,
    Optional<String> lastFailure) {}
