package io.replistore.core.recipes.queue;

import io.replistore.core.time.Deadline;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One call that waits for an item. The lock of its {@code QueueState} guards what can change. */
final class Waiter {

  final Thread thread = Thread.currentThread();
  final Deadline deadline;
  final long deliveriesMax;

  /** Wakes its thread. */
  final Semaphore changed = new Semaphore(0);

  /** Null for a plain consumer. */
  final @Nullable Worker worker;

  /** The place of a plain consumer, which its claim deletes. */
  @Nullable String place;

  /** Reserved for it, but not picked up yet. */
  @Nullable Item assigned;

  /**
   * Which item a worker's thread wants. All but the first are probes of a worker that keeps
   * failing.
   */
  enum Choice {
    /** The first of its instance's share, or one that another instance has left waiting. */
    SHARE,
    /** The first of those with the fewest deliveries. */
    FIRST,
    /** The last of them, which is behind any run of bad items at the head of the queue. */
    LAST,
    /** One of them at random. */
    ANY
  }

  /**
   * What the thread of a worker adds to a wait.
   *
   * @param placePrefix how the places of its worker begin
   * @param hasJustFailed whether the previous delivery of an item was by this worker, which has had
   *     no success since
   * @param isOutdated whether the worker no longer wants an item of this choice
   */
  record Worker(
      Choice choice,
      String placePrefix,
      Duration itemTimeout,
      Predicate<Item> hasJustFailed,
      BooleanSupplier isOutdated) {}

  Waiter(Deadline deadline, QueueStorage storage, @Nullable Worker worker) {
    this.deadline = deadline;
    this.deliveriesMax = storage.options().deliveriesMax();
    this.worker = worker;
  }

  boolean isOutdated() {
    return worker != null && worker.isOutdated().getAsBoolean();
  }

  boolean isProbe() {
    return worker != null && worker.choice() != Choice.SHARE;
  }
}
