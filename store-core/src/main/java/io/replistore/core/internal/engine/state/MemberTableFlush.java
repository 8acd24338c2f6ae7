package io.replistore.core.internal.engine.state;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Flushes the state soon after the member table has changed. A member that starts needs the table
 * before a leader announces what to replay: to find its peers, and to detect a cloned data
 * directory. With few writes, no other flush may occur for months.
 */
final class MemberTableFlush {
  private static final Log log = Slf4jLog.of(MemberTableFlush.class);

  /** Lets the steps of a change, and changes in quick succession, share one flush. */
  private static final Duration DELAY = Duration.ofSeconds(1);

  private final MvccStore store;
  private final Ticker ticker;
  private final Executor executor;
  private final AtomicBoolean isScheduled = new AtomicBoolean();
  private volatile Ticker.@Nullable Timer next;
  private volatile boolean stopped;

  /** Flushes {@code store} on {@code executor}, which may block on the disk. */
  MemberTableFlush(MvccStore store, Ticker ticker, Executor executor) {
    this.store = store;
    this.ticker = ticker;
    this.executor = executor;
  }

  /** Does not block. */
  void schedule() {
    if (!stopped && isScheduled.compareAndSet(false, true)) {
      next = ticker.schedule(DELAY, this::onDue);
    }
  }

  private void onDue() {
    isScheduled.set(false);
    boolean _ = Tasks.isTaken(executor, this::flush);
  }

  private void flush() {
    if (stopped) {
      return;
    }
    // The open view keeps a snapshot from replacing the storage during the flush.
    try (var _ = store.read()) {
      store.flush();
    } catch (StoreException e) {
      log.debug("cannot flush the member table", e);
      store.onFailure(e);
    }
  }

  void stop() {
    stopped = true;
    Ticker.Timer timer = next;
    if (timer != null) {
      timer.cancel();
    }
  }
}
