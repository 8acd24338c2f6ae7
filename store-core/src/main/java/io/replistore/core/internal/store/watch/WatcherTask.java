package io.replistore.core.internal.store.watch;

import io.replistore.api.Revision;
import io.replistore.api.StoredList;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.api.watch.WatchSignal.Events;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.CallTracker;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.internal.store.watch.DispatchQueues.DispatchQueue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One turn of a watcher: calls the listener, or reads the history if the watcher is behind. Only
 * one thread at a time runs a turn of a watcher. No lock is held while the listener is called or
 * the history is read.
 */
final class WatcherTask implements CallTracker.Caller {
  /** How many signals a turn delivers before other watchers get the thread. */
  private static final int SIGNALS_PER_TASK_MAX = 64;

  /**
   * The approximate number of events in a page of the history. A watcher that is far behind has
   * only one page in memory.
   */
  private static final int PAGE_EVENTS_MAX = 512;

  /** The longest interval, so that a deadline cannot overflow. */
  private static final Duration INTERVAL_MAX = Duration.ofDays(365);

  private static final Log log = Slf4jLog.of(WatcherTask.class);

  private final WatchHub hub;
  private final HubWatcher watcher;
  private final CatchUpBudget space;
  private final WatchListener listener;
  private final long progressIntervalNanos;
  // Written by the thread that has the turn.
  private volatile long lastSentNanos;
  // Used by the thread that has the turn. Most watchers never need one.
  private EventHistory.@Nullable Reader history;

  /**
   * A step of a turn.
   *
   * @param signal what to deliver, or null to read the history instead
   * @param readFrom the revision to read from
   */
  record Todo(@Nullable WatchSignal signal, long readFrom) {}

  WatcherTask(
      WatchHub hub,
      HubWatcher watcher,
      CatchUpBudget space,
      WatchOptions options,
      WatchListener listener) {
    this.hub = hub;
    this.watcher = watcher;
    this.space = space;
    this.listener = listener;
    this.progressIntervalNanos = options.progressInterval().map(WatcherTask::nanos).orElse(0L);
    this.lastSentNanos = hub.nanos();
  }

  private static long nanos(Duration interval) {
    if (interval.compareTo(WatchOptions.PROGRESS_INTERVAL_MIN) < 0) {
      return WatchOptions.PROGRESS_INTERVAL_MIN.toNanos();
    }
    return interval.compareTo(INTERVAL_MAX) > 0 ? INTERVAL_MAX.toNanos() : interval.toNanos();
  }

  /** The idle time after which a progress signal is sent; zero for never. */
  long progressIntervalNanos() {
    return progressIntervalNanos;
  }

  /** When the last signal was sent. Tracked only if the watcher has a progress interval. */
  long lastSentNanos() {
    return lastSentNanos;
  }

  /**
   * Delivers some queued signals, or reads one page of history.
   *
   * @param present the queue that the turn was taken from
   */
  void take(DispatchQueue present) {
    for (int count = 0; count < SIGNALS_PER_TASK_MAX; count++) {
      Todo todo = watcher.takeTodo();
      if (todo == null) {
        return;
      }
      WatchSignal signal = todo.signal();
      if (signal == null) {
        readPage(todo.readFrom(), present);
        return;
      }
      deliver(signal);
      if (isLast(signal)) {
        hub.forget(watcher);
        return;
      }
    }
    watcher.continueAfter();
  }

  private static boolean isLast(WatchSignal signal) {
    return signal instanceof Closed || signal instanceof Compacted;
  }

  /** Calls the listener. Outside a turn, only for that of a source, which cannot block or throw. */
  void handOver(WatchSignal signal) {
    if (progressIntervalNanos > 0) {
      lastSentNanos = hub.nanos();
    }
    listener.onSignal(signal);
  }

  private void deliver(WatchSignal signal) {
    CallTracker.begin(this);
    try {
      handOver(signal);
    } catch (CompactedException e) {
      hub.end(watcher, isReading(signal, e) ? compacted(e) : failed(e));
    } catch (Throwable e) {
      // Catch errors too: a failed assertion in one listener must not kill the thread that serves
      // other watchers.
      hub.end(watcher, failed(e));
      // A test's listener that expects only events also receives the signal of the final close.
      if (!(signal instanceof Closed)) {
        FailedAssertions.current().add(e);
      }
    }
  }

  /** Whether the events of {@code signal} were compacted while the listener was reading them. */
  private static boolean isReading(WatchSignal signal, CompactedException e) {
    return signal instanceof Events events
        && events.events() instanceof StoredList
        && e.requested().equals(events.revision());
  }

  private static WatchSignal compacted(CompactedException e) {
    return new Compacted(e.requested(), e.compactRevision());
  }

  private static WatchSignal failed(Throwable e) {
    log.warn("a watch listener threw an exception; closing its watcher", e);
    return new Closed(e);
  }

  /** Describes the events that are waiting for the listener to return. */
  @Override
  public String waiting() {
    return watcher.waiting();
  }

  private void readPage(long from, DispatchQueue present) {
    if (!space.take()) {
      watcher.pause();
      space.await(watcher);
      return;
    }
    long held = CatchUpBudget.UNREAD_BYTES;
    try {
      if (history == null) {
        history = hub.history().reader(watcher.range(), watcher.filter());
      }
      EventHistory.Page page = history.read(from, PAGE_EVENTS_MAX);
      long bytes = CatchUpBudget.bytes(page.events());
      space.resize(held, bytes);
      held = bytes;
      finishPage(page);
    } catch (CompactedException e) {
      hub.end(watcher, new Compacted(Revision.of(from), e.compactRevision()));
    } catch (UnavailableException e) {
      watcher.pause();
      present.later(watcher::runTask);
      return;
    } catch (RuntimeException | Error e) {
      // Errors too, such as OutOfMemoryError, because a watcher must never end without a last
      // signal. A held watcher gets its last signal when the damage is repaired.
      if (!watcher.isHeld()) {
        hub.end(watcher, new Closed(StoreException.unexpected("the history cannot be read", e)));
      }
    } finally {
      space.resize(held, 0);
    }
    watcher.continueAfter();
  }

  private void finishPage(EventHistory.Page page) {
    if (!page.events().isEmpty() && !watcher.isEnding()) {
      // The page covers all revisions below page.next(), including filtered events.
      deliver(new Events(page.events(), Revision.of(page.next() - 1)));
    }
    watcher.advanceTo(page.next());
    hub.syncIfCaughtUp(watcher);
  }
}
