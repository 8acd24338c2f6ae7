package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.ItemQueue;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.internal.recipes.runtime.ManagedWork;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** A queue. The variants differ in the sort prefix of their item IDs. */
public abstract sealed class StoreQueue implements ItemQueue
    permits StoreQueue.Fifo, StoreQueue.ByPriority, StoreQueue.Delayed {
  final QueueStorage storage;
  final QueueProducer producer;

  StoreQueue(QueueStorage storage) {
    this.storage = storage;
    this.producer = new QueueProducer(storage);
  }

  @Override
  public String name() {
    return storage.name();
  }

  @Override
  public long size() {
    return storage.size();
  }

  @Override
  public QueueConsumer consumer() {
    return new StoreConsumer(storage);
  }

  @Override
  public QueueWorker worker(QueueHandler handler, UnaryOperator<WorkerOptions> options) {
    Objects.requireNonNull(handler, "handler");
    WorkerOptions chosen = options.apply(WorkerOptions.DEFAULT);
    storage.sessions().checkPermitted("worker");
    storage.sessions().checkUsable();
    return ManagedWork.start(() -> StoreWorker.start(storage, handler, chosen)::close)::close;
  }

  @Override
  public SharedQueue deadLetters() {
    return new Fifo(storage.deadLetters());
  }

  /** Ordered by revision. */
  public static final class Fifo extends StoreQueue implements SharedQueue {
    public Fifo(QueueStorage storage) {
      super(storage);
    }

    @Override
    public Revision add(Bytes value) {
      return producer.add("", value);
    }

    @Override
    public QueueAddition addition(Bytes value) {
      return producer.addition("", value);
    }
  }

  /** Lower numbers first. */
  public static final class ByPriority extends StoreQueue implements SharedPriorityQueue {
    public ByPriority(QueueStorage storage) {
      super(storage);
    }

    @Override
    public Revision add(Bytes value, int priority) {
      return producer.add(ItemOrder.prefixOfPriority(priority), value);
    }

    @Override
    public QueueAddition addition(Bytes value, int priority) {
      return producer.addition(ItemOrder.prefixOfPriority(priority), value);
    }
  }

  /** Ordered by due time. */
  public static final class Delayed extends StoreQueue implements SharedDelayQueue {
    public Delayed(QueueStorage storage) {
      super(storage);
    }

    @Override
    public Revision add(Bytes value, Duration delay) {
      return producer.add(prefix(delay), value);
    }

    @Override
    public QueueAddition addition(Bytes value, Duration delay) {
      return producer.addition(prefix(delay), value);
    }

    private String prefix(Duration delay) {
      return ItemOrder.prefixOfDue(storage.dueMillis(delay));
    }
  }
}
