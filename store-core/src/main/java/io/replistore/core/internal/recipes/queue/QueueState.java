package io.replistore.core.internal.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This process's state of a queue, shared by all its consumers, and the threads that wait for it to
 * change. The first thread that needs the queue lists its head, and one watcher follows from there.
 * When the known items are used up, the queue is listed again, further each time. The state ends
 * when all consumers are closed and all their claims are completed or released.
 */
final class QueueState {
  /** How many items the first listing looks for, which may be for a single one. */
  private static final int FIRST_LISTING_ITEMS = 64;

  /** Each listing also reads all claims and starts a watcher, so a busy consumer needs few. */
  private static final int LISTING_GROWTH = 4;

  private static final Duration BRIEF = Duration.ofMillis(200);

  private final QueueStorage storage;
  private final Ticker ticker;
  private final ClaimWrites writes;
  private final Consumer<QueueState> onEnd;

  /** Held by the thread that lists the queue. It is taken before the monitor. */
  private final ReentrantLock listing = new ReentrantLock();

  /** A listing that the previous thread had no time to finish. */
  @GuardedBy("listing")
  private @Nullable QueueScan unfinished;

  /** The threads that wait for an item. A change wakes only those that it affects. */
  private final Set<Semaphore> takers = ConcurrentHashMap.newKeySet();

  /** The threads that wait for a revision. Each change wakes them. */
  private final Set<Semaphore> observers = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private final QueueIndex index;

  @GuardedBy("this")
  private final HeldClaims held;

  @GuardedBy("this")
  private final ItemAssigner assigner;

  @GuardedBy("this")
  private int consumers;

  @GuardedBy("this")
  private long listings;

  @GuardedBy("this")
  private long listedEpoch;

  /** Whether the index may be used. It may not during a listing, or after its watcher has ended. */
  @GuardedBy("this")
  private boolean isFollowing;

  @GuardedBy("this")
  private boolean closed;

  private volatile @Nullable Watcher watcher;

  /** The states of a store, one per queue. Scopes with the same keys are equal. */
  private static final class All {
    private final Map<Map.Entry<RecipeStore, Bytes>, QueueState> states = new ConcurrentHashMap<>();
  }

  private QueueState(QueueStorage storage, Consumer<QueueState> onEnd) {
    this.storage = storage;
    this.ticker = storage.ticker();
    this.onEnd = onEnd;
    this.writes = new ClaimWrites(storage);
    this.index = storage.newIndex(false);
    this.held = new HeldClaims(storage.keys(), index);
    this.assigner =
        new ItemAssigner(index, held, ticker, storage.instance(), () -> after(List.of()));
  }

  /** The state for a new consumer, which must {@link #leave} it later. */
  static QueueState join(QueueStorage storage) {
    var states = storage.sessions().registry().common(All.class, All::new).states;
    var key = storage.identity();
    while (true) {
      QueueState state =
          states.computeIfAbsent(
              key, absent -> new QueueState(storage, ended -> states.remove(key, ended)));
      if (state.addConsumers(1)) {
        return state;
      }
      states.remove(key, state);
    }
  }

  /** Whether the calling thread has taken a claim of that queue which is still held. */
  static boolean isClaimedByThisThread(QueueStorage storage) {
    QueueState state =
        storage.sessions().registry().common(All.class, All::new).states.get(storage.identity());
    return state != null && state.hasClaimOf(Thread.currentThread());
  }

  private synchronized boolean hasClaimOf(Thread thread) {
    return held.hasOneOf(thread);
  }

  /** A consumer was closed. */
  void leave() {
    addConsumers(-1);
    takers.forEach(Semaphore::release);
    after(List.of());
  }

  private synchronized boolean addConsumers(int count) {
    consumers += count;
    return !closed;
  }

  ClaimWrites writes() {
    return writes;
  }

  /**
   * Waits for an item, and reserves it until {@link #unreserve}.
   *
   * @param checkCall throws to end the call
   * @param mustReturn whether the caller has something else to do before it waits
   * @return empty then, at the waiter's deadline, or if a listing outlasts {@code timing}
   * @throws StoreException if the session ends, the thread is interrupted, or the listing fails
   */
  Optional<Item> next(
      Waiter waiter,
      BoundSession session,
      RequestTimeouts timing,
      Runnable checkCall,
      BooleanSupplier mustReturn) {
    SessionLease.Dependent onSessionEnd = reason -> waiter.changed.release();
    Ticker.Timer timer = waiter.deadline.whenOver(waiter.changed::release);
    session.sessionLease().add(onSessionEnd);
    takers.add(waiter.changed);
    try {
      for (checkCall.run(); !waiter.isOutdated(); checkCall.run()) {
        session.checkUsable();
        boolean isOver = waiter.deadline.isOver(); // first, so that no item is held back any more
        boolean needsListing;
        long seen;
        synchronized (this) {
          boolean canGrow = waiter.worker != null && index.canGrow(ticker.epochMillis());
          // A probe chooses among as many items as possible.
          Item item = isFollowing && !(canGrow && waiter.isProbe()) ? assigner.next(waiter) : null;
          if (item != null) {
            return Optional.of(item);
          }
          needsListing =
              !isFollowing
                  || canGrow
                  || index.isUsedUp()
                  || (waiter.passesRetries() && index.mayHideNewItems());
          seen = needsListing ? stopFollowing() : 0;
        }
        if (needsListing
            ? !list(seen, timing, waiter.passesRetries())
            : isOver || mustReturn.getAsBoolean()) {
          break;
        } else if (!needsListing) {
          sleep(waiter.changed, waiter.linger);
        }
      }
      return Optional.empty();
    } finally {
      timer.cancel();
      session.sessionLease().remove(onSessionEnd);
      takers.remove(waiter.changed);
      synchronized (this) {
        assigner.leave(waiter);
      }
      after(List.of());
    }
  }

  /** The first available item. If the call {@code reserves} it, {@link #unreserve} must follow. */
  Optional<Item> first(Runnable checkCall, boolean reserves) {
    while (true) {
      checkCall.run();
      long seen;
      synchronized (this) {
        long millis = ticker.epochMillis();
        index.endDelays(millis, ticker.nanos());
        if (isFollowing && !index.isUsedUp()) {
          Optional<Item> first = index.first(millis);
          if (reserves && first.isPresent()) {
            index.take(first.get().id());
          }
          return first;
        }
        seen = stopFollowing();
      }
      list(seen, RequestTimeouts.DEFAULT, false);
    }
  }

  /**
   * Waits until the index has reached {@code revision}. Returns false if the watcher does not get
   * there within {@code timeout}; listing the queue may take longer.
   */
  boolean awaitRevision(Revision revision, Duration timeout, Runnable checkCall) {
    first(checkCall, false);
    // A watcher that is about to start does this itself.
    Optional.ofNullable(watcher).ifPresent(Watcher::requestProgress);
    Semaphore changed = new Semaphore(1);
    Deadline deadline = Deadline.after(timeout, ticker);
    Ticker.Timer timer = deadline.whenOver(changed::release);
    observers.add(changed);
    try {
      while (!hasReached(revision) && !deadline.isOver()) {
        sleep(changed, null);
        first(checkCall, false); // lists the queue if its watcher has ended
      }
      return hasReached(revision);
    } finally {
      timer.cancel();
      observers.remove(changed);
    }
  }

  /** Waits until the index has reached {@code revision}, unless its watcher lags. */
  void awaitBriefly(Revision revision) {
    Semaphore changed = new Semaphore(0);
    Deadline deadline = Deadline.inRealTime(BRIEF);
    observers.add(changed);
    try {
      while (!hasReached(revision) && !deadline.isOver()) {
        changed.tryAcquire(deadline.leftNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      observers.remove(changed);
    }
  }

  private synchronized boolean hasReached(Revision revision) {
    return isFollowing && !index.revision().isBefore(revision);
  }

  private static void sleep(Semaphore changed, @Nullable Deadline inRealTime) {
    try {
      if (inRealTime == null) {
        changed.acquire();
      } else {
        changed.tryAcquire(inRealTime.leftNanos(), TimeUnit.NANOSECONDS);
      }
      changed.drainPermits();
    } catch (InterruptedException e) {
      throw BlockingWaits.interrupted(e);
    }
  }

  /** Ends the reservation of an item whose state in the store is known as of {@code known}. */
  void unreserve(String id, Revision known) {
    synchronized (this) {
      index.release(id, known);
      assigner.onClaim(held.has(id));
    }
    after(List.of());
  }

  /** Watches for the end of {@code claim}, until that is {@linkplain #forget forgotten}. */
  void hold(HeldClaims.Held claim) {
    List<Runnable> gone;
    synchronized (this) {
      gone = held.add(claim);
    }
    gone.forEach(Runnable::run);
  }

  void forget(HeldClaims.Held claim) {
    synchronized (this) {
      held.remove(claim);
    }
    after(List.of());
  }

  synchronized boolean hasPeers(Place own) {
    return index.hasPeers(own.prefix());
  }

  /** Follows each change, without the monitor. {@code gone} notifies the claims that have ended. */
  private void after(List<Runnable> gone) {
    boolean hasEnded = onChange();
    gone.forEach(Runnable::run);
    if (hasEnded) {
      onEnd.accept(this);
      writes.close();
      Optional.ofNullable(watcher).ifPresent(Watcher::close);
    }
  }

  /** Wakes the affected threads. Returns whether this state has just ended. */
  private synchronized boolean onChange() {
    assigner.match();
    observers.forEach(Semaphore::release);
    if (!isFollowing || index.isUsedUp() || assigner.lacksNewItems()) {
      takers.forEach(Semaphore::release); // One of them lists the queue.
    }
    boolean ends = !closed && consumers == 0 && held.isEmpty() && !index.hasReserved();
    closed |= ends;
    return ends;
  }

  /** Events that the old watcher still delivers may be missing from the next listing. */
  @GuardedBy("this")
  private long stopFollowing() {
    isFollowing = false;
    return listings;
  }

  private synchronized boolean isCurrent(long listed) {
    return listed == listings && !closed;
  }

  /** Lists the queue, unless that has happened since listing {@code seen}. False on timeout. */
  private boolean list(long seen, RequestTimeouts timing, boolean looksPastRetries) {
    boolean isListed = false;
    if (BlockingWaits.tryLock(listing, timing)) {
      try {
        isListed = !isCurrent(seen) || scan(seen, timing, looksPastRetries);
      } finally {
        listing.unlock();
      }
    }
    if (!isListed) {
      BlockingWaits.checkLeader(storage.store());
    }
    return isListed;
  }

  @GuardedBy("listing")
  private boolean scan(long seen, RequestTimeouts timing, boolean looksPastRetries) {
    // The cast saturates, and the capacity of the index is the upper limit.
    int wanted = (int) (FIRST_LISTING_ITEMS * Math.pow(LISTING_GROWTH, (double) seen));
    Item lastTaken;
    synchronized (this) {
      lastTaken = index.lastTaken();
    }
    QueueScan begun = unfinished;
    unfinished = null; // Start over after a failure.
    QueueScan.Extent extent = new QueueScan.Extent(wanted, lastTaken, looksPastRetries);
    QueueScan scan = QueueScan.advance(begun, storage, extent, timing);
    if (!scan.isDone()) {
      unfinished = scan;
      return false;
    }
    after(adopt(scan));
    Optional.ofNullable(watcher).ifPresent(Watcher::close); // It may already have ended.
    watcher = null;
    Handler handler = new Handler(seen + 1);
    try {
      Revision next = scan.revision().next();
      Watcher started =
          storage.store().watch().watch(storage.keys().followed(), o -> o.from(next), handler);
      watcher = started;
      started.requestProgress(); // for requests that went to the old watcher
      if (!isCurrent(seen + 1)) {
        started.close();
      }
      return true;
    } catch (StoreException e) {
      handler.stop();
      throw e;
    }
  }

  private synchronized List<Runnable> adopt(QueueScan scan) {
    boolean isRepaired = listedEpoch != scan.epoch();
    listedEpoch = scan.epoch();
    if (isRepaired) {
      index.forgetSettled();
    }
    index.reset(scan.index(), scan.revision());
    listings++;
    isFollowing = true;
    return held.afterReading(isRepaired);
  }

  private synchronized List<Runnable> apply(long listed, List<Event> events, Revision revision) {
    if (!isCurrent(listed)) {
      return List.of();
    }
    long nanos = ticker.nanos();
    for (Event event : events) {
      index.apply(event, nanos);
    }
    index.moveTo(revision);
    return held.after(events);
  }

  /** Applies the events of the watcher that belongs to one listing. */
  private final class Handler implements WatchHandler {
    private final long listed;

    Handler(long listed) {
      this.listed = listed;
    }

    @Override
    public void onEvents(WatchSignal.Events signal) {
      after(apply(listed, signal.events(), signal.revision()));
    }

    @Override
    public void onProgress(WatchSignal.Progress signal) {
      after(apply(listed, List.of(), signal.revision()));
    }

    @Override
    public void onCompacted(WatchSignal.Compacted signal) {
      stop();
    }

    /** The next listing detects whether the whole store was closed. */
    @Override
    public void onClosed(WatchSignal.Closed signal) {
      stop();
    }

    void stop() {
      synchronized (QueueState.this) {
        isFollowing &= !isCurrent(listed);
      }
      after(List.of());
    }
  }
}
