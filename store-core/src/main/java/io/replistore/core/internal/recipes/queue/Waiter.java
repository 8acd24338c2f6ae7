package io.replistore.core.internal.recipes.queue;

import io.replistore.core.internal.common.time.Deadline;
import java.time.Duration;
import java.util.concurrent.Semaphore;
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

  /**
   * When the thread of a spare slot wakes up to end. Only that thread uses it. It is in real time,
   * so that advancing a manual clock does not wake a thread that then races with the clock.
   */
  @Nullable Deadline linger;

  /** Reserved for it, but not picked up yet. */
  @Nullable Item assigned;

  /**
   * What the thread of a worker adds to a wait.
   *
   * @param takesShare false while its worker probes
   * @param followsFailedRetry whether the thread's previous item was a retry, and has failed again
   * @param probePause the pause before its probe; null unless it is the thread that probes
   * @param placePrefix how the places of its worker begin
   */
  record Worker(
      WorkerPace pace,
      boolean takesShare,
      boolean followsFailedRetry,
      @Nullable Deadline probePause,
      String placePrefix,
      Duration itemTimeout) {}

  Waiter(Deadline deadline, QueueStorage storage, @Nullable Worker worker) {
    this.deadline = deadline;
    this.deliveriesMax = storage.options().deliveriesMax();
    this.worker = worker;
  }

  /** Whether its worker has begun or ended probing since, or needs another thread for that. */
  boolean isOutdated() {
    return worker != null
        && (worker.takesShare() == worker.pace().isProbing() || worker.pace().lacksProber());
  }

  /** Whether it passes the retries, and so needs the new items behind them. */
  boolean passesRetries() {
    return worker != null && !worker.takesShare() && worker.pace().letsNewItemsPass();
  }

  boolean isProbe() {
    return worker != null && worker.probePause() != null;
  }
}
