package io.replistore.core.recipes.queue;

import io.replistore.core.time.Deadline;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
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
   * What the thread of a worker adds to a wait.
   *
   * @param probePause the pause of a worker that keeps failing; null for any other worker
   * @param placePrefix how the places of its worker begin
   * @param failedDelivery the last delivery of an item that has failed on this worker since its
   *     last success, even if it did not count; -1 for none
   * @param isOutdated whether the worker has begun or ended probing since
   */
  record Worker(
      @Nullable Deadline probePause,
      String placePrefix,
      Duration itemTimeout,
      ToLongFunction<Item> failedDelivery,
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
    return worker != null && worker.probePause() != null;
  }
}
