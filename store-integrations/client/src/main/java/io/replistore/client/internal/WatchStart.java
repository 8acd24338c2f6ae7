package io.replistore.client.internal;

import io.replistore.api.KeyRange;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.client.internal.request.KeyValueRequests;
import io.replistore.client.internal.transport.Loop;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds out what "from now on" means for a new watcher. Only a read that ends before {@code watch}
 * returns separates the earlier writes of other processes from their later ones. Thread-safe.
 */
final class WatchStart {
  private static final Duration WAIT_MAX = Duration.ofSeconds(2);
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  private final KeyValueRequests requests;
  private final Loop loop;

  /** No caller waits while this read is open, so that an outage does not delay each watcher. */
  private volatile Future<?> overdue = CompletableFuture.completedFuture(null);

  WatchStart(KeyValueRequests requests, Loop loop) {
    this.requests = requests;
    this.loop = loop;
  }

  /**
   * Advances the client's position to the current revision. If that fails, the watcher starts too
   * early, which loses no event.
   */
  void catchUp(KeyRange watched) {
    if (watched.isEmpty() || !overdue.isDone()) {
      return;
    }
    // A user who may watch the range may read its first key.
    Op.Range first =
        new Op.Range(KeyRange.single(watched.start()), RangeOptions.DEFAULT.countOnly());
    Future<?> read = Futures.of(() -> requests.range(first, Deadline.after(READ_TIMEOUT, loop)));
    try {
      read.get(WAIT_MAX.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      overdue = read;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      // The watcher itself reports a rejection that lasts.
    }
  }
}
