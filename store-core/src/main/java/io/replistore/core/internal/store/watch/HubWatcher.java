package io.replistore.core.internal.store.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.KeyRange;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.api.watch.WatchSignal.Events;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.threads.StartsSuspended;
import io.replistore.core.internal.store.watch.DispatchQueues.DispatchQueue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One watcher: its sync state, its queued signals, and its turns on the dispatcher.
 *
 * <p>Changing the sync state needs both the hub's lock and the watcher's own lock, so either lock
 * is enough for reading:
 *
 * <pre>
 *   PARKED --- the head comes to start - 1 ---> SYNCED <--- caught up --- UNSYNCED
 *                                                 \---- backlog full ------^
 * </pre>
 *
 * <p>A turn runs on one thread at a time: {@code scheduled} is true from when the watcher enters
 * the turn queue until a turn finds nothing left to do.
 */
final class HubWatcher implements Watcher {
  /** The watcher's position relative to the head. */
  private enum SyncState {
    /** The watcher's start revision is in the future. */
    PARKED,
    /** The watcher is catching up from the history. */
    UNSYNCED,
    /** The watcher receives each commit directly. */
    SYNCED,
    /** The history is being reopened or replaced, and the watcher receives nothing meanwhile. */
    HELD
  }

  /**
   * The backlog of a source. It is short, because each commit visits a stalled watcher until its
   * backlog is full.
   */
  private static final int PULLED_EVENTS_MAX = 64;

  private final WatchHub hub;
  private final KeyRange range;
  private final EventFilter filter;
  private final WatcherTask task;
  private final DispatchQueues.Lane lane;
  private final boolean isPulled;

  /**
   * A private monitor, because the application holds the watcher and could synchronize on that
   * object.
   */
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final Backlog backlog;

  @GuardedBy("lock")
  private SyncState syncState = SyncState.PARKED; // written with the hub's lock held as well

  /** All matching events below this revision were added to the backlog or delivered. */
  private long next;

  @GuardedBy("lock")
  private boolean scheduled;

  @GuardedBy("lock")
  private boolean suspended;

  @GuardedBy("lock")
  private @Nullable WatchSignal last;

  // Written by the last turn.
  private volatile boolean ended;

  HubWatcher(
      WatchHub hub,
      KeyRange range,
      WatchOptions options,
      WatchListener listener,
      DispatchQueues.Lane lane,
      long next) {
    this.hub = hub;
    this.lane = lane;
    this.range = range;
    this.filter = EventFilter.of(options);
    this.task = new WatcherTask(hub, this, lane.space(), options, listener);
    this.isPulled = listener instanceof StartsSuspended;
    this.suspended = isPulled;
    int eventsMax = hub.backlogEventsMax();
    this.backlog = new Backlog(isPulled ? Math.min(eventsMax, PULLED_EVENTS_MAX) : eventsMax);
    this.next = next;
  }

  @Override
  public KeyRange range() {
    return range;
  }

  EventFilter filter() {
    return filter;
  }

  WatcherTask task() {
    return task;
  }

  @Override
  public boolean isEnded() {
    return ended;
  }

  @Override
  public void close() {
    hub.end(this, new Closed(null));
  }

  @Override
  public void requestProgress() {
    if (!hub.isRequestedByNextCommit(this)) {
      notifyProgress();
      hub.dispatch();
    }
  }

  /** Sends a progress signal, or defers the request until the watcher has caught up. */
  void notifyProgress() {
    synchronized (lock) {
      // Read under the lock, or a signal with a later revision could overtake this signal.
      long head = hub.head();
      if (last == null && syncState == SyncState.SYNCED) {
        offerProgress(head);
      } else if (last == null) {
        // The signal is due when the watcher has caught up. If the watch starts in the future, the
        // signal is due when the head reaches the revision before the start.
        backlog.requestProgress(head);
      }
    }
  }

  /** Called after an idle progress interval. Sends a progress signal if the backlog is empty. */
  void onIdle() {
    synchronized (lock) {
      if (last == null && syncState == SyncState.SYNCED && backlog.isEmpty()) {
        offerProgress(hub.head());
      }
    }
  }

  /**
   * Sends the progress of a synced watcher. Such a watcher has all events up to {@code head},
   * because the hub moves the head only after offering a commit to all watchers. If the hub is just
   * offering a commit and this watcher already has its part, the watcher has all events up to
   * {@code next - 1}. Guarded by lock.
   */
  @GuardedBy("lock")
  private void offerProgress(long head) {
    backlog.offerProgress(Math.max(head, next - 1));
    schedule();
  }

  /** Whether the watcher receives each commit directly. Called with the hub's lock held. */
  @SuppressWarnings("GuardedBy") // the hub's lock is held instead
  boolean isSynced() {
    return syncState == SyncState.SYNCED && !isEnding();
  }

  /** The first revision that the watcher still needs. */
  long next() {
    synchronized (lock) {
      return next;
    }
  }

  /**
   * Drops the backlog, and leaves {@link #next} at the first revision that the listener may lack.
   * Called with the hub's lock held.
   */
  void hold(long head) {
    synchronized (lock) {
      long needed = syncState == SyncState.SYNCED ? Math.max(next, head + 1) : next;
      next = Math.min(needed, backlog.firstRevision());
      syncState = SyncState.HELD;
      backlog.abandon();
    }
  }

  /** Ends the hold; the watcher reads the missed events. Called with the hub's lock held. */
  void catchUp() {
    synchronized (lock) {
      fallBehind(next);
    }
  }

  /** Ends the hold of a watcher that starts in the future. Called with the hub's lock held. */
  void park() {
    synchronized (lock) {
      syncState = SyncState.PARKED;
    }
  }

  boolean isHeld() {
    synchronized (lock) {
      return syncState == SyncState.HELD;
    }
  }

  boolean isIn(DispatchQueues.Lane other) {
    return lane.equals(other);
  }

  /**
   * Adds the events of a commit to the backlog. Returns false if the backlog cannot take them; the
   * watcher is then behind. Called with the hub's lock held, when synced.
   */
  boolean offer(Events matching, FanOut.Commit commit) {
    synchronized (lock) {
      Events signal = FanOut.from(next, matching);
      List<Event> events = signal.events();
      if (last != null || events.isEmpty()) {
        return true;
      }
      boolean wrongForm =
          filter.previous() && commit.lacksPrevious() && FanOut.lacksPrevious(events);
      if (wrongForm || !backlog.offer(signal)) {
        fallBehind(events.getFirst().revision().value());
        return false;
      }
      next = commit.revision().value() + 1;
      schedule();
      return true;
    }
  }

  /**
   * Makes the watcher read the history from revision {@code from} on. Called with the hub's lock
   * held.
   */
  void fallBehind(long from) {
    synchronized (lock) {
      syncState = SyncState.UNSYNCED;
      next = from;
      schedule();
    }
  }

  /**
   * If the backlog holds any event up to {@code revision}, drops the whole backlog and makes the
   * watcher read those events from the history. Returns whether the backlog was dropped. Called
   * with the hub's lock held.
   */
  boolean dropEvents(long revision) {
    synchronized (lock) {
      long first = backlog.firstRevision();
      if (first > revision) {
        return false;
      }
      backlog.abandon();
      fallBehind(first);
      return true;
    }
  }

  /** Starts receiving the commits above {@code head}. Called with the hub's lock held. */
  void becomeSynced(long head) {
    synchronized (lock) {
      syncState = SyncState.SYNCED;
      if (backlog.takeRequests(Math.max(head, next - 1))) {
        offerProgress(head);
      }
    }
  }

  /**
   * Drops all waiting signals, and makes {@code signal} the last signal. Returns false if there
   * already is a last signal. Called with the hub's lock held.
   */
  boolean beginEnd(WatchSignal signal) {
    synchronized (lock) {
      if (last != null) {
        return false;
      }
      last = signal;
      backlog.clear();
      schedule();
      return true;
    }
  }

  void markEnded() {
    ended = true;
  }

  @GuardedBy("lock")
  private void schedule() {
    if (!scheduled && !isIdle()) {
      scheduled = true;
      queue().add(this);
    }
  }

  /** Whether a turn would find nothing to do. */
  @GuardedBy("lock")
  private boolean isIdle() {
    boolean waits = syncState == SyncState.UNSYNCED || !backlog.isEmpty();
    return last == null && (suspended || !waits);
  }

  /** The queue for its next turn. */
  @GuardedBy("lock")
  private DispatchQueue queue() {
    return lane.at(syncState == SyncState.UNSYNCED && last == null ? hub.head() - next : 0);
  }

  /** Schedules another turn after the current turn. */
  void continueAfter() {
    synchronized (lock) {
      queue().add(this);
    }
    hub.dispatch();
  }

  /** The watcher's lag in revisions; 0 for a synced watcher. */
  long revisionsBehind() {
    synchronized (lock) {
      return syncState == SyncState.UNSYNCED ? hub.head() + 1 - next : 0;
    }
  }

  /** Whether the watcher's next turn will read from the history. */
  boolean needsPage() {
    synchronized (lock) {
      return syncState == SyncState.UNSYNCED && !suspended && last == null;
    }
  }

  /** Describes the undelivered events, for log messages. */
  String waiting() {
    synchronized (lock) {
      return "events="
          + backlog.eventsCount()
          + " revisionsBehind="
          + revisionsBehind()
          + " of "
          + range;
    }
  }

  /** The next step of the turn; null if there is nothing left to do, which ends the turn. */
  WatcherTask.@Nullable Todo takeTodo() {
    synchronized (lock) {
      if (isIdle()) {
        scheduled = false;
        return null;
      }
      return new WatcherTask.Todo(last != null ? last : backlog.poll(), next);
    }
  }

  /** Whether the watcher has a last signal, so that no other signal can follow. */
  boolean isEnding() {
    synchronized (lock) {
      return last != null;
    }
  }

  /**
   * All matching events below {@code revision} were delivered. Called within a turn, while the
   * watcher is behind.
   */
  void advanceTo(long revision) {
    synchronized (lock) {
      // A page that was read while the storage was reopened may end before its start.
      next = Math.max(next, revision);
      if (syncState != SyncState.HELD && last == null && backlog.takeRequests(revision - 1)) {
        backlog.offerProgress(revision - 1);
      }
    }
  }

  @Override
  public void suspend() {
    synchronized (lock) {
      suspended = true;
    }
  }

  @Override
  public void resume() {
    synchronized (lock) {
      suspended = false;
      WatchSignal queued = isPulled && !scheduled ? backlog.poll() : null;
      if (queued != null) {
        task.handOver(queued);
      }
    }
    runTask();
  }

  /** Ends a turn with work remaining; {@link #runTask} starts the next turn. */
  void pause() {
    synchronized (lock) {
      scheduled = false;
      if (last != null) {
        schedule();
      }
    }
    hub.dispatch();
  }

  /** Schedules a turn, unless a turn is already scheduled or there is nothing to do. */
  void runTask() {
    synchronized (lock) {
      schedule();
    }
    hub.dispatch();
  }
}
