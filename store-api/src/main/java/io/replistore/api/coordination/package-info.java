/**
 * Locks, elections, queues and other coordination recipes. They are built only on the keys, leases,
 * transactions and watches of the store.
 *
 * <p>Start at {@link io.replistore.api.coordination.Coordination}, which {@code
 * store.coordination()} returns.
 *
 * <ul>
 *   <li>{@link io.replistore.api.coordination.Election} runs continuous work on one instance.
 *   <li>{@link io.replistore.api.coordination.ScheduledJob} runs work on a schedule.
 *   <li>{@link io.replistore.api.coordination.FencedLock} gives one caller at a time access to a
 *       resource.
 *   <li>{@link io.replistore.api.coordination.QueueWorker} processes the items of a queue.
 *   <li>{@link io.replistore.api.coordination.PartitionGroup} spreads work over the instances.
 * </ul>
 */
@NullMarked
package io.replistore.api.coordination;

import org.jspecify.annotations.NullMarked;
