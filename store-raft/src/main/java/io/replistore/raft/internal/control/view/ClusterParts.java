package io.replistore.raft.internal.control.view;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.internal.LocalData;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.control.health.HealthView;
import io.replistore.raft.internal.control.membership.change.MemberChangeRequests;
import io.replistore.raft.internal.control.membership.change.UpgradeFinalizer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * What the application's view of the cluster needs from the current incarnation of its member.
 *
 * @param transfer asks the leader, which may be this member, to transfer leadership; completes when
 *     that has started
 */
public record ClusterParts(
    MemberContext context,
    Supplier<Role> role,
    BiFunction<MemberId, Duration, CompletableFuture<?>> transfer,
    HealthView health,
    MemberChangeRequests changes,
    ReadBarrier barrier,
    AutopilotView autopilot,
    Supplier<Optional<RollbackWindow>> rollbackWindow,
    UpgradeFinalizer finalizer,
    Supplier<LocalData> localData) {}
