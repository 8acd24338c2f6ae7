package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.KeyRange;
import io.replistore.api.error.StoreException;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists a range, watches it from there, and lists it again after a compaction, like a reflector in
 * Kubernetes. Failed attempts are retried with backoff until it is closed.
 *
 * <p>One step is active at a time, on the thread that finished the previous one or on the ticker's.
 * It adds no thread hop and holds no lock.
 */
public final class ListWatch {
  /** Lists the range, and receives all signals of its watchers. */
  public interface Handler extends WatchHandler {
    /** Lists the range. Completes with the options of the watch that continues the listing. */
    CompletableFuture<WatchOptions> list();

    /** The listing failed or the watch was rejected. Returns true to retry, false to close. */
    boolean onFailure(StoreException failure);

    /** The pause before the retry of a failed attempt. */
    default Duration pause(Duration backoff) {
      return backoff;
    }

    /** A watcher has started. It may already have delivered signals. */
    default void onWatching() {}

    /** The range is listed again when this returns. */
    @Override
    default void onCompacted(WatchSignal.Compacted signal) {}

    /** Called instead of {@link #onClosed} if there was no watcher to close. */
    default void onCancelled() {}
  }

  private final Supplier<Watches> watches;
  private final KeyRange range;
  private final Ticker ticker;
  private final Handler handler;
  private final Backoff backoff = new Backoff();
  private final Backoff restarts = new Backoff();

  /** Whether no watcher has delivered anything since the last {@link #restart}. */
  private volatile boolean isRestarted;

  private volatile boolean needsProgress;
  private volatile boolean closed;

  /**
   * Holds the current watcher. Each listing gets a new holder, because a watcher may be compacted
   * and replaced before the call that started it returns.
   */
  private volatile AtomicReference<@Nullable Watcher> current = new AtomicReference<>();

  public ListWatch(Supplier<Watches> watches, KeyRange range, Ticker ticker, Handler handler) {
    this.watches = watches;
    this.range = range;
    this.ticker = ticker;
    this.handler = handler;
  }

  /** Starts with a listing. May be called again from {@link Handler#onClosed}. */
  public void start() {
    if (closed) {
      handler.onCancelled();
      return;
    }
    current = new AtomicReference<>();
    var _ = Futures.of(handler::list).thenAccept(this::watch).exceptionally(this::retry);
  }

  /**
   * Starts again after a watcher has failed: at once, and with backoff if that repeats. A server
   * rejects a watch only after it seemed to have started.
   */
  public void restart() {
    if (isRestarted) {
      ticker.schedule(restarts.next(), this::start);
    } else {
      isRestarted = true;
      restarts.reset();
      start();
    }
  }

  /** Drops the watcher, and lists again after a backoff. Called while handling its signal. */
  public void relist() {
    Watcher dropped = current.get();
    current = new AtomicReference<>();
    if (dropped != null) {
      dropped.close();
    }
    ticker.schedule(backoff.next(), this::start);
  }

  /** Starts without a listing. If the watch is rejected, this throws and does not retry. */
  public void watch(WatchOptions options) {
    if (closed) {
      handler.onCancelled();
      return;
    }
    AtomicReference<@Nullable Watcher> holder = current;
    Watcher started =
        watches
            .get()
            .watch(
                range,
                o -> options,
                new ForwardingListener(handler, signal -> onSignal(holder, signal)));
    holder.set(started);
    if (closed || !holder.equals(current)) {
      started.close(); // close() or relist() may not have seen it
      return;
    }
    backoff.reset();
    if (needsProgress) {
      started.requestProgress(); // a request may have found no watcher
    }
    handler.onWatching();
  }

  private void onSignal(AtomicReference<@Nullable Watcher> holder, WatchSignal signal) {
    if (!holder.equals(current)) {
      return;
    }
    if (isRestarted && !(signal instanceof WatchSignal.Closed)) {
      isRestarted = false;
    }
    handler.onSignal(signal);
    if (signal instanceof WatchSignal.Compacted) {
      start();
    }
  }

  private @Nullable Void retry(Throwable failure) {
    if (handler.onFailure(RequestFailures.asStoreException(failure))) {
      ticker.schedule(handler.pause(backoff.next()), this::start);
    } else {
      close();
    }
    return null;
  }

  /** Requests a progress signal from the current watcher, if any, and from each later one. */
  public void requestProgress() {
    needsProgress = true;
    Watcher watcher = current.get();
    if (watcher != null) {
      watcher.requestProgress();
    }
  }

  public boolean isClosed() {
    return closed;
  }

  /** Closes the watcher, and starts no further step. May be called from any thread at any time. */
  public void close() {
    closed = true;
    Watcher watcher = current.get();
    if (watcher != null) {
      watcher.close();
    }
  }
}
