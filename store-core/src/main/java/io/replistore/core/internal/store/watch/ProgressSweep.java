package io.replistore.core.internal.store.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends progress signals to watchers that were idle for their progress interval, using one timer
 * for all. Sending other signals costs nothing extra, because deadlines are updated lazily: when a
 * deadline passes and the watcher was not idle, the watcher gets a new deadline.
 *
 * <p>Thread-safe. Watchers are called with no lock held.
 */
final class ProgressSweep {
  /**
   * Deadlines that are closer together than this may be handled together, the earlier deadlines a
   * little late.
   */
  private static final long GRANULARITY_NANOS = Duration.ofMillis(50).toNanos();

  private final Ticker ticker;
  private final Runnable afterwards;
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private final Map<HubWatcher, Due> deadlines = new HashMap<>();

  @GuardedBy("lock")
  private final NavigableSet<Due> order = new TreeSet<>(Due::compare);

  @GuardedBy("lock")
  private long sequence;

  @GuardedBy("lock")
  private Ticker.@Nullable Timer timer;

  @GuardedBy("lock")
  private long timerNanos;

  /** {@code afterwards} runs after the idle watchers were notified. */
  ProgressSweep(Ticker ticker, Runnable afterwards) {
    this.ticker = ticker;
    this.afterwards = afterwards;
  }

  private record Due(long nanos, long sequence, HubWatcher watcher) {
    /** Compares by difference, because ticker readings may overflow. */
    static int compare(Due a, Due b) {
      int byTime = Long.signum(a.nanos - b.nanos);
      return byTime != 0 ? byTime : Long.compare(a.sequence, b.sequence);
    }
  }

  /** Adds {@code watcher}, which must have a progress interval. */
  void add(HubWatcher watcher) {
    lock.lock();
    try {
      put(watcher, ticker.nanos() + watcher.task().progressIntervalNanos());
      setTimer();
    } finally {
      lock.unlock();
    }
  }

  void remove(HubWatcher watcher) {
    lock.lock();
    try {
      Due deadline = deadlines.remove(watcher);
      if (deadline != null) {
        order.remove(deadline);
        setTimer();
      }
    } finally {
      lock.unlock();
    }
  }

  private void onTimer() {
    takeIdle().forEach(HubWatcher::onIdle);
    afterwards.run();
  }

  /** The watchers that were idle for their interval; each gets its next deadline. */
  private List<HubWatcher> takeIdle() {
    lock.lock();
    try {
      // Cancel the timer, because a timer that was set after the expired timer would start a second
      // chain.
      cancelTimer();
      long now = ticker.nanos();
      List<HubWatcher> idle = new ArrayList<>();
      while (!order.isEmpty() && order.first().nanos - now <= 0) {
        HubWatcher watcher = order.pollFirst().watcher;
        long idleAt = watcher.task().lastSentNanos() + watcher.task().progressIntervalNanos();
        boolean isIdle = idleAt - now <= 0;
        put(watcher, isIdle ? now + watcher.task().progressIntervalNanos() : idleAt);
        if (isIdle) {
          idle.add(watcher);
        }
      }
      setTimer();
      return idle;
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void put(HubWatcher watcher, long nanos) {
    Due deadline = new Due(nanos, sequence++, watcher);
    deadlines.put(watcher, deadline);
    order.add(deadline);
  }

  /**
   * Makes sure that there is one timer, for the first deadline or earlier; none if there are no
   * watchers.
   */
  @GuardedBy("lock")
  private void setTimer() {
    if (order.isEmpty()) {
      cancelTimer();
      return;
    }
    long now = ticker.nanos();
    long delay = Math.max(order.first().nanos - now, GRANULARITY_NANOS);
    if (timer != null && timerNanos - (now + delay) <= 0) {
      return;
    }
    cancelTimer();
    timerNanos = now + delay;
    timer = ticker.schedule(Duration.ofNanos(delay), this::onTimer);
  }

  @GuardedBy("lock")
  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }
}
