package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.core.internal.recipes.job.ownership.Ownership;
import java.time.Duration;

/**
 * What a {@link JobRunner} needs besides its schedule.
 *
 * @param name identifies the job in logs and meters
 * @param id identifies its records, so it is the same on all instances
 * @param isShared whether its election or group may have other users, which a hand-over disturbs
 */
public record JobSetup(
    String name,
    String id,
    JobTask task,
    JobExecutor executor,
    Ownership ownership,
    JobStore store,
    Duration catchUp,
    boolean isShared) {}
