package io.replistore.raft.internal.control.loop;

import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.core.internal.common.threads.StoreThreads;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.RaftThreads;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.data.leader.LessorLifecycle;
import io.replistore.raft.internal.data.space.UsualCapacity;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the components of one incarnation are built on. Its owner closes it after them.
 *
 * @param threads run this incarnation's tasks
 * @param storeThreads run application code
 * @param compaction compacts the history if it is near a quota; never fails
 * @param backupTargets where the member writes, or is configured to write, scheduled backups
 * @param onObsolete returns whether the member will repair itself
 */
public record MemberBase(
    MemberEnvironment environment,
    MemberDisk disk,
    LocalState state,
    RaftThreads threads,
    StoreThreads storeThreads,
    LessorLifecycle lessor,
    LocalAttributes attributes,
    Lifecycle lifecycle,
    UsualCapacity capacity,
    Supplier<CompletableFuture<?>> compaction,
    Supplier<List<BackupTarget>> backupTargets,
    Predicate<MemberRemovedException> onObsolete) {}
