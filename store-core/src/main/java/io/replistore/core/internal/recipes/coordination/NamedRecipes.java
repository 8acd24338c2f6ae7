package io.replistore.core.internal.recipes.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.TimingListener.AcquisitionKind;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedReadWriteLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.JobOptions;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.internal.recipes.barrier.StoreDoubleBarrier;
import io.replistore.core.internal.recipes.election.QueueElection;
import io.replistore.core.internal.recipes.job.plain.PlainJobs;
import io.replistore.core.internal.recipes.lock.Predecessors;
import io.replistore.core.internal.recipes.lock.QueueLock;
import io.replistore.core.internal.recipes.lock.QueueSemaphore;
import io.replistore.core.internal.recipes.partition.StorePartitionGroup;
import io.replistore.core.internal.recipes.queue.ItemOrder;
import io.replistore.core.internal.recipes.queue.QueueStorage;
import io.replistore.core.internal.recipes.queue.StoreQueue;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.function.UnaryOperator;

/** Creates the recipes that need a session, using the one from {@code sessions}. */
abstract class NamedRecipes implements SessionRecipes, SessionSource.Provider {
  final SessionSource sessions;

  NamedRecipes(SessionSource sessions) {
    this.sessions = sessions;
  }

  @Override
  public SessionSource sessions() {
    return sessions;
  }

  @Override
  public FencedLock lock(String name) {
    recordNamespace();
    RecipeKeys keys = RecipeKind.LOCK.keys(name);
    return new QueueLock(
        AcquisitionKind.LOCK, name, sessions, keys, new Predecessors.All(keys.all()));
  }

  @Override
  public FencedReadWriteLock readWriteLock(String name) {
    recordNamespace();
    RecipeKeys all = RecipeKind.READ_WRITE_LOCK.keys(name);
    RecipeKeys writers = all.inner("write");
    return new QueueReadWriteLock(
        name,
        new QueueLock(
            AcquisitionKind.READ_LOCK,
            name,
            sessions,
            all.inner("read"),
            new Predecessors.All(writers.all())),
        new QueueLock(
            AcquisitionKind.WRITE_LOCK, name, sessions, writers, new Predecessors.All(all.all())));
  }

  @Override
  public FencedSemaphore semaphore(String name, int permits) {
    recordNamespace();
    RecipeKeys keys = RecipeKind.SEMAPHORE.keys(name);
    if (permits < 1) {
      throw new InvalidArgumentException(
          "permits", Integer.toString(permits), "must be at least 1");
    }
    return new QueueSemaphore(name, permits, sessions, keys);
  }

  @Override
  public Election election(String name) {
    recordNamespace();
    return new QueueElection(name, sessions, RecipeKind.ELECTION.keys(name));
  }

  @Override
  public PartitionGroup partitions(String name, int count) {
    recordNamespace();
    return new StorePartitionGroup(name, count, sessions);
  }

  @Override
  public ScheduledJob schedule(
      String name, Schedule schedule, JobHandler handler, UnaryOperator<JobOptions> options) {
    recordNamespace();
    return PlainJobs.of(sessions.registry())
        .schedule(this, sessions, name, schedule, handler, options.apply(JobOptions.DEFAULT));
  }

  @Override
  public DoubleBarrier doubleBarrier(String name, int participants) {
    return new StoreDoubleBarrier(sessions, name, participants);
  }

  @Override
  public SharedQueue queue(String name, UnaryOperator<QueueOptions> options) {
    recordNamespace();
    return new StoreQueue.Fifo(storage(ItemOrder.FIFO, name, options));
  }

  @Override
  public SharedPriorityQueue priorityQueue(String name, UnaryOperator<QueueOptions> options) {
    recordNamespace();
    return new StoreQueue.ByPriority(storage(ItemOrder.PRIORITY, name, options));
  }

  @Override
  public SharedDelayQueue delayQueue(String name, UnaryOperator<QueueOptions> options) {
    recordNamespace();
    return new StoreQueue.Delayed(storage(ItemOrder.DELAY, name, options));
  }

  private QueueStorage storage(ItemOrder order, String name, UnaryOperator<QueueOptions> options) {
    return new QueueStorage(sessions, order, name, options.apply(QueueOptions.DEFAULT));
  }

  /** Two sides of one queue: a reader waits for earlier writers, a writer for all earlier keys. */
  private record QueueReadWriteLock(String name, FencedLock readLock, FencedLock writeLock)
      implements FencedReadWriteLock {}

  /** For the list of problems, whose search may miss this namespace. */
  private void recordNamespace() {
    Bytes prefix = sessions.store().prefix();
    if (!prefix.isEmpty()) {
      UsedNamespaces.of(sessions).add(prefix);
    }
  }
}
