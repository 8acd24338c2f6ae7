package io.replistore.core.internal.store.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.threads.WatchThreads;
import io.replistore.core.time.Ticker;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * All watchers of a store. The apply thread passes each commit to the hub, and the hub passes the
 * events to the watchers that match them. Each watcher calls its listener on the dispatcher, in
 * order and one call at a time.
 *
 * <p>The apply thread never runs a listener and never waits for one. If the backlog of a watcher is
 * full, the watcher stops taking part in commits, and reads the history until caught up. The same
 * happens if its queued events become too old; see {@link RecentEvents}.
 *
 * <p>The events of a commit may be incomplete. Revisions are missing if there was no watcher when
 * the events were collected, and previous entries are missing if no watcher wanted them. Watchers
 * that need what is missing read the history instead.
 *
 * <pre>{@code
 * List<Event> events = hub.wantsEvents() ? collect(hub.wantsPrevious()) : List.of();
 * storage.commit(batch);                  // from here on the revision can be read
 * hub.onCommit(revision, events);         // always, also without events
 * }</pre>
 *
 * <p>Lock order: the hub's before a watcher's or the sweep's. No lock is held while the dispatcher,
 * the history or a listener is called.
 */
public final class WatchHub implements AutoCloseable {
  private final EventHistory history;
  private final Ticker ticker;
  private final int backlogEventsMax;
  private final int watchersMax;
  private final DispatchQueues lanes;
  private final ProgressSweep sweep;

  private final HubLock lock = new HubLock();
  // Guarded by lock, except where its methods document otherwise.
  private final WatcherRegistry registry;
  private final ShutdownDrain lastCalls;
  private final LargeCommit largeCommit;
  // Written with the lock held.
  private volatile @Nullable StoreException ended;

  /**
   * Creates an empty hub at the current revision of {@code history}.
   *
   * @param ticker times the progress signals
   * @param backlogEventsMax how many events may be queued for a watcher before the watcher falls
   *     behind; a single commit may always exceed this limit
   * @param watchersMax the maximum number of watchers
   * @param waitingBytesMax the budget for the queued events of all watchers, and the same again for
   *     the history pages that listeners hold
   */
  public WatchHub(
      EventHistory history,
      WatchThreads threads,
      Ticker ticker,
      int backlogEventsMax,
      int watchersMax,
      long waitingBytesMax) {
    this.watchersMax = watchersMax;
    this.history = history;
    this.ticker = ticker;
    this.backlogEventsMax = backlogEventsMax;
    this.lanes = new DispatchQueues(threads, ticker, waitingBytesMax);
    this.sweep = new ProgressSweep(ticker, lanes::dispatch);
    this.registry = new WatcherRegistry(history.currentRevision(), waitingBytesMax);
    this.lastCalls = new ShutdownDrain(lock.ofStore(), registry::size);
    this.largeCommit = new LargeCommit(history, lock, registry);
  }

  /** How many watchers there are. Any thread. */
  public int watchersCount() {
    return registry.size();
  }

  /** How many revisions each watcher that is behind still has to read. Any thread. */
  public LongStream revisionsBehind() {
    return registry.revisionsBehind();
  }

  /** Like {@link #register}, for a library handler that never blocks. */
  public Watcher registerOwn(KeyRange range, WatchOptions options, WatchListener handler) {
    return register(range, options, handler, lanes.own());
  }

  /** Like {@link #register}, for a handler of the gateway, which never blocks. */
  public Watcher registerRelay(KeyRange range, WatchOptions options, WatchListener handler) {
    return register(range, options, handler, lanes.relays());
  }

  /**
   * Adds a watcher of the application. Any thread; does not block.
   *
   * @throws InvalidRangeException if {@code range} is empty
   * @throws OverloadedException if there are too many watchers
   * @throws StoreClosedException if the hub is closed
   * @throws StoreException the cause given to {@link #fail}, once the hub has failed
   */
  public Watcher register(KeyRange range, WatchOptions options, WatchListener listener) {
    return register(range, options, listener, lanes.listeners());
  }

  private Watcher register(
      KeyRange range, WatchOptions options, WatchListener listener, DispatchQueues.Lane lane) {
    if (range.isEmpty()) {
      throw new InvalidRangeException(range.start(), Objects.requireNonNull(range.endExclusive()));
    }
    Objects.requireNonNull(listener, "listener");
    long readable = history.currentRevision();
    HubWatcher watcher;
    lock.lock();
    try {
      requireOpen();
      if (registry.size() >= watchersMax) {
        throw new OverloadedException("watchersMax", watchersMax);
      }
      long current = Math.max(registry.newest(), readable);
      long start = options.start().map(Revision::value).orElse(registry.startAfter(current));
      watcher = new HubWatcher(this, range, options, listener, lane, start);
      registry.add(watcher, current);
      if (watcher.task().progressIntervalNanos() > 0) {
        sweep.add(watcher);
      }
    } finally {
      lock.unlock();
    }
    lanes.dispatch();
    return watcher;
  }

  private void requireOpen() {
    StoreException reason = ended;
    if (reason != null) {
      throw Rethrown.here(reason);
    }
  }

  /**
   * Whether any watcher exists, so that events must be collected. Any thread. Call this method once
   * per commit, before the first change: the result can change at any time, and a partial revision
   * would be mistaken for a complete revision.
   */
  public boolean wantsEvents() {
    return registry.wantsEvents();
  }

  /** Whether a watcher wants the entries before the changes. Any thread. */
  public boolean wantsPrevious() {
    return registry.wantsPrevious();
  }

  /**
   * Delivers a commit to the watchers. Apply thread only, for every commit, after {@code revision}
   * became readable.
   *
   * @param revision the newest revision of the commit
   * @param events the changes of all its revisions, in order; empty if they were not collected
   */
  public void onCommit(long revision, List<Event> events) {
    lock.runAsStore(() -> registry.onCommit(revision, events));
    lanes.dispatch();
  }

  /**
   * Like {@link #onCommit}, for a commit too large for the heap. Events are read from the history.
   */
  public void onLargeCommit(long revision) {
    largeCommit.deliver(revision);
    lanes.dispatch();
  }

  /**
   * Defers a progress request to the next commit if that commit is already readable but has not
   * reached the hub. Returns whether the request was deferred.
   */
  boolean isRequestedByNextCommit(HubWatcher watcher) {
    long readable = history.currentRevision();
    if (readable <= registry.head()) {
      return false; // common case: skip the lock
    }
    lock.lock();
    try {
      return registry.queryWithNextCommit(watcher, readable);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Marks the unsynced {@code watcher} as synced, provided that the watcher has read everything up
   * to the head.
   */
  void syncIfCaughtUp(HubWatcher watcher) {
    if (watcher.next() <= registry.head()) {
      return; // common case: skip the lock
    }
    lock.run(() -> registry.syncIfCaughtUp(watcher));
  }

  /**
   * The history has jumped forward, because a snapshot was installed. Watchers continue without a
   * gap, or get {@link WatchSignal.Compacted}. Apply thread only, after the new state became
   * readable.
   */
  public void onReset() {
    long revision = history.currentRevision();
    lock.runAsStore(() -> registry.jump(revision));
    lanes.dispatch();
  }

  /**
   * The store has moved to {@code revision} without a change. Synced watchers continue; watchers
   * that start at a skipped revision get {@link WatchSignal.Compacted}. Apply thread only.
   */
  public void onEmptyJump(long revision) {
    lock.runAsStore(() -> registry.moveHead(revision));
    lanes.dispatch();
  }

  /**
   * The history is about to be reopened or replaced. The library's handlers get {@link
   * WatchSignal.Compacted} now, because they retry. The application's watchers are silent until
   * {@link #releaseHeld}, and so are watchers registered meanwhile. Any thread; does not block.
   */
  public void invalidate() {
    lock.runAsStore(() -> {
      registry.holdAll();
      registry.endHeld(watcher -> watcher.isIn(lanes.own()));
    });
    lanes.dispatch();
  }

  /**
   * Releases the held watchers if {@code resume} succeeds, and returns its result.
   *
   * @param isSameHistory whether the watchers continue; otherwise they get {@link
   *     WatchSignal.Compacted}
   * @param resume lets reads succeed again. The action runs under the hub's lock, so that a watcher
   *     that is registered after such a read is not held
   */
  public boolean releaseHeld(boolean isSameHistory, BooleanSupplier resume) {
    AtomicBoolean isResumed = new AtomicBoolean();
    lock.runAsStore(() -> {
      if (resume.getAsBoolean()) {
        isResumed.set(true);
        registry.release(isSameHistory);
      }
    });
    lanes.dispatch();
    return isResumed.get();
  }

  /** Continues at the end of a history that has replaced the invalidated history. */
  public void rewind() {
    long revision = history.currentRevision();
    lock.runAsStore(() -> registry.rewind(revision));
    lanes.dispatch();
  }

  /**
   * Ends every watcher with {@code cause} after the store has failed. Any thread; does not block.
   */
  public void fail(StoreException cause) {
    endAll(cause, () -> new Closed(cause.copy()));
  }

  /**
   * Ends every watcher and waits up to {@link ShutdownDrain#WAIT_MAX} for running listeners, unless
   * the caller is a listener. Any thread. The closing thread delivers the final signals if no other
   * thread does.
   */
  @Override
  public void close() {
    lanes.beginClosing();
    endAll(new StoreClosedException(), () -> new Closed(null));
    if (!lanes.isInsideListener()) {
      lastCalls.await(lanes::runRemainingTasks, lanes::exitingCount);
    }
  }

  /** Whether the caller is inside a turn of a watcher, so that closing waits for the caller. */
  public boolean isInsideListener() {
    return lanes.isInsideListener();
  }

  private void endAll(StoreException reason, Supplier<Closed> last) {
    lock.runAsStore(() -> {
      if (ended == null) {
        ended = reason;
      }
      registry.endAll(last);
    });
    lanes.dispatch();
  }

  /**
   * Makes {@code signal} the last signal of {@code watcher}, unless the watcher is already ending.
   */
  void end(HubWatcher watcher, WatchSignal signal) {
    lock.run(() -> registry.end(watcher, signal));
    lanes.dispatch();
  }

  /**
   * Called after the last call of {@code watcher} has returned. Takes the lock only while closing,
   * because a thread waiting for the lock here would be counted as blocked by a listener and
   * replaced.
   */
  void forget(HubWatcher watcher) {
    if (watcher.task().progressIntervalNanos() > 0) {
      sweep.remove(watcher);
    }
    registry.remove(watcher);
    if (ended != null && registry.size() == 0) {
      lastCalls.signalDrained();
    }
  }

  void dispatch() {
    lanes.dispatch();
  }

  EventHistory history() {
    return history;
  }

  /** The newest revision that synced watchers have been offered. */
  long head() {
    return registry.head();
  }

  long nanos() {
    return ticker.nanos();
  }

  int backlogEventsMax() {
    return backlogEventsMax;
  }
}
