package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import java.util.function.UnaryOperator;

/**
 * The recipes that depend on a session: a process holds a resource, or participates, only as long
 * as the session exists. The recipes of {@link Coordination} use the default session, and those of
 * a {@link Session} use that session.
 */
public interface SessionRecipes {
  /**
   * The lock with that name, for all members and threads; see {@link FencedLock}.
   *
   * @throws InvalidArgumentException if {@code name} is empty
   */
  FencedLock lock(String name);

  /**
   * The read-write lock with that name; see {@link FencedReadWriteLock}.
   *
   * @throws InvalidArgumentException if {@code name} is empty
   */
  FencedReadWriteLock readWriteLock(String name);

  /**
   * The semaphore with that name; see {@link FencedSemaphore}.
   *
   * @param permits the total number of permits; must be the same wherever the semaphore is used
   * @throws InvalidArgumentException if {@code name} is empty, or {@code permits} is not positive
   */
  FencedSemaphore semaphore(String name, int permits);

  /**
   * The election with that name, whose candidates take part as long as the session exists; see
   * {@link Election}.
   *
   * @throws InvalidArgumentException if {@code name} is empty
   */
  Election election(String name);

  /**
   * The partition group with that name, whose participants take part as long as the session exists;
   * see {@link PartitionGroup}.
   *
   * @param count the number of partitions; must be the same for all participants
   * @throws InvalidArgumentException if {@code name} is empty, or {@code count} is not from 1 to
   *     {@link PartitionGroup#COUNT_MAX}
   */
  PartitionGroup partitions(String name, int count);

  /**
   * Schedules a job with the default options; see {@link #schedule(String, Schedule, JobHandler,
   * UnaryOperator)}.
   */
  default ScheduledJob schedule(String name, Schedule schedule, JobHandler handler) {
    return schedule(name, schedule, handler, o -> o);
  }

  /**
   * Runs {@code handler} on a schedule, on one of the instances that make this call with the same
   * name; see {@link ScheduledJob}. Does not wait for the store.
   *
   * @param name identifies the job and its records
   * @throws InvalidArgumentException if {@code name} is empty, or is that of an open job of this
   *     session and namespace, or the function of {@link Schedule#of} does not return fixed due
   *     times
   * @throws io.replistore.api.error.NotPermittedException if the store is read-only
   * @throws io.replistore.api.error.HoldLostException if the session has already ended
   * @throws io.replistore.api.error.StoreClosedException if the store is closed
   */
  ScheduledJob schedule(
      String name, Schedule schedule, JobHandler handler, UnaryOperator<JobOptions> options);

  /**
   * A new participant of the double barrier with that name, which counts as long as the session
   * exists; see {@link DoubleBarrier}.
   *
   * @param participants how many participants the barrier waits for; must be the same for all of
   *     them
   * @throws InvalidArgumentException if {@code name} is empty, or {@code participants} is not
   *     positive
   */
  DoubleBarrier doubleBarrier(String name, int participants);

  /** The queue with that name and the default options; see {@link SharedQueue}. */
  default SharedQueue queue(String name) {
    return queue(name, o -> o);
  }

  /** The queue with that name; see {@link SharedQueue}. */
  SharedQueue queue(String name, UnaryOperator<QueueOptions> options);

  /** The priority queue with that name and the default options; see {@link SharedPriorityQueue}. */
  default SharedPriorityQueue priorityQueue(String name) {
    return priorityQueue(name, o -> o);
  }

  /** The priority queue with that name; see {@link SharedPriorityQueue}. */
  SharedPriorityQueue priorityQueue(String name, UnaryOperator<QueueOptions> options);

  /** The delay queue with that name and the default options; see {@link SharedDelayQueue}. */
  default SharedDelayQueue delayQueue(String name) {
    return delayQueue(name, o -> o);
  }

  /** The delay queue with that name; see {@link SharedDelayQueue}. */
  SharedDelayQueue delayQueue(String name, UnaryOperator<QueueOptions> options);
}
