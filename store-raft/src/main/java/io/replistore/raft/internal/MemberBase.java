package io.replistore.raft.internal;

import io.replistore.api.error.MemberRemovedException;
import io.replistore.core.engine.state.LocalAttributes;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.engine.state.StoreThreads;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.leader.LeaseClockSwitch;
import io.replistore.raft.internal.lifecycle.Lifecycle;
import io.replistore.raft.internal.space.UsualCapacity;
import java.util.function.Predicate;

/**
 * What the components of one incarnation are built on. Its owner closes it after them.
 *
 * @param threads run this incarnation's tasks
 * @param storeThreads run application code
 * @param onObsolete returns whether the member will repair itself
 */
public record MemberBase(
    MemberEnvironment environment,
    MemberDisk disk,
    LocalState state,
    RaftThreads threads,
    StoreThreads storeThreads,
    LeaseClockSwitch leaseClock,
    LocalAttributes attributes,
    Lifecycle lifecycle,
    UsualCapacity capacity,
    Predicate<MemberRemovedException> onObsolete) {}
