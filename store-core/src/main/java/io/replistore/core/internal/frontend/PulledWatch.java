package io.replistore.core.internal.frontend;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.KeyRange;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSource;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.threads.StartsSuspended;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resumes a watcher for one signal at a time. It reads nothing ahead, so the signals of a stalled
 * reader stay with the backend, which has one memory budget for all watchers.
 */
final class PulledWatch implements WatchSource<WatchSignal> {
  private final Object lock = new Object();
  private final Ticker ticker;
  private final Watcher watcher;

  /** Signals that arrived after their call of {@link #next} had given up, and the last signal. */
  @GuardedBy("lock")
  private final Queue<WatchSignal> arrived = new ArrayDeque<>(2);

  @GuardedBy("lock")
  private CompletableFuture<Void> arrival = new CompletableFuture<>();

  /** What {@link #next} throws after the last signal; null until that has arrived. */
  @GuardedBy("lock")
  private @Nullable Supplier<RuntimeException> end;

  PulledWatch(Backend backend, Ticker ticker, KeyRange range, WatchOptions options) {
    this.ticker = ticker;
    this.watcher = backend.watch(range, options, new Receiver());
  }

  private final class Receiver implements WatchListener, StartsSuspended {
    @Override
    public void onSignal(WatchSignal signal) {
      switch (signal) {
        case WatchSignal.Events _, WatchSignal.Progress _ -> {
          watcher.suspend(); // first, or it could undo the reader's next resume
          add(signal, null);
        }
        case WatchSignal.Compacted(var requested, var oldest) ->
            add(signal, () -> new CompactedException(requested, oldest));
        case WatchSignal.Closed(var cause) ->
            add(
                signal,
                cause == null
                    ? StoreClosedException::new
                    : () -> Rethrown.here(RequestFailures.asStoreException(cause)));
      }
    }
  }

  private void add(WatchSignal signal, @Nullable Supplier<RuntimeException> afterwards) {
    synchronized (lock) {
      if (end == null) {
        end = afterwards;
        arrived.add(signal);
        arrival.complete(null);
      }
    }
  }

  @Override
  public Optional<WatchSignal> next(Duration timeout) {
    Deadline deadline = BlockingWaits.deadline(timeout, ticker);
    if (Thread.interrupted()) { // A reader that never has to wait must stop too.
      throw BlockingWaits.interrupted(new InterruptedException());
    }
    CompletableFuture<Void> awaited = new CompletableFuture<>();
    synchronized (lock) {
      if (!arrived.isEmpty()) {
        return Optional.of(arrived.remove());
      }
      if (end != null) {
        throw end.get();
      }
      arrival = awaited;
    }
    watcher.resume();
    Ticker.Timer timer = deadline.whenOver(() -> awaited.complete(null));
    try {
      BlockingWaits.result(awaited);
    } finally {
      timer.cancel();
    }
    synchronized (lock) {
      return Optional.ofNullable(arrived.poll());
    }
  }

  @Override
  public void close() {
    synchronized (lock) {
      // Does not wait for the watcher's own last signal, which needs a free listener thread.
      if (end == null || !arrived.isEmpty()) {
        arrived.clear();
        end = null;
        add(new WatchSignal.Closed(null), () -> new IllegalStateException("the source is closed"));
      }
    }
    watcher.close();
  }
}
