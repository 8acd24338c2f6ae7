package io.replistore.core.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.recipes.queue.QueueIndex.Item;
import io.replistore.core.recipes.queue.QueueWaiter.ConsumerStep;
import io.replistore.core.recipes.request.BlockingWaits;
import io.replistore.core.recipes.request.RecipeStore;
import io.replistore.core.recipes.request.RequestTimeouts;
import io.replistore.core.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link QueueMonitor} of a queue up to date for all consumers in this process. The first
 * thread that needs the queue lists its head, and one watcher follows from there. When the known
 * items are used up, it is listed again, further each time. The follower ends when all consumers
 * are closed and all their claims are completed or released.
 */
final class QueueFollower {
  /** How many items the first listing looks for, which may be for a single one. */
  private static final int FIRST_LISTING_ITEMS = 64;

  /** Each listing also reads all claims and starts a watcher, so a busy consumer needs few. */
  private static final int LISTING_GROWTH = 4;

  private final QueueStorage storage;
  private final RecipeStore store;
  private final Consumer<QueueFollower> onEnd;

  /** Held by the thread that lists the queue. */
  private final ReentrantLock reading = new ReentrantLock();

  /** A listing that the previous thread had no time to finish. */
  @GuardedBy("reading")
  private @Nullable QueueScan unfinished;

  /** The epoch in which the last listing was started. */
  @GuardedBy("reading")
  private long scanEpoch;

  private final QueueMonitor monitor;
  // Guarded by the monitor, down to "closed"; the watcher is also read without it.
  private int consumers;
  private long reads;
  private long listedEpoch;
  private boolean isFollowing;
  private volatile @Nullable Watcher watcher;
  private boolean closed;

  /** The followers of a store, one per queue. Scopes with the same keys are equal. */
  private static final class All {
    /** The key is no record, because the JDK retains a class of the last record that it hashed. */
    private final Map<Map.Entry<RecipeStore, Bytes>, QueueFollower> followers =
        new ConcurrentHashMap<>();
  }

  private QueueFollower(QueueStorage storage, Consumer<QueueFollower> onEnd) {
    this.storage = storage;
    this.store = storage.store();
    this.onEnd = onEnd;
    this.monitor = new QueueMonitor(storage, () -> endIfUnused(() -> {}));
  }

  /** The follower for a new consumer, which must {@link #leave} it later. */
  static QueueFollower join(QueueStorage storage) {
    var followers = storage.sessions().registry().common(All.class, All::new).followers;
    var key = Map.entry(storage.store(), storage.keys().keys().directory());
    while (true) {
      QueueFollower follower =
          followers.computeIfAbsent(
              key, absent -> new QueueFollower(storage, ended -> followers.remove(key, ended)));
      if (follower.isJoined()) {
        return follower;
      }
      followers.remove(key, follower);
    }
  }

  private boolean isJoined() {
    return monitor.get(
        () -> {
          consumers += closed ? 0 : 1;
          return !closed;
        });
  }

  /** Closes a consumer, if it is not closed yet. */
  void leave(ConsumerThreads threads) {
    endIfUnused(() -> consumers -= threads.close() ? 1 : 0);
  }

  /** Runs {@code last} under the monitor's lock, then ends this follower if it is unused. */
  private void endIfUnused(Runnable last) {
    boolean isOver =
        monitor.get(
            () -> {
              last.run();
              closed |= consumers == 0 && !monitor.isInUse();
              return closed;
            });
    if (!isOver) {
      return;
    }
    onEnd.accept(this);
    Watcher current = watcher;
    if (current != null) {
      current.close();
    }
  }

  QueueMonitor monitor() {
    return monitor;
  }

  /**
   * Applies {@code check} to the index, listing the queue first if necessary.
   *
   * @throws IllegalStateException if the consumer is closed
   * @throws UnavailableException if the thread is interrupted, or the queue cannot be read
   */
  <T> T check(ConsumerThreads threads, Function<QueueIndex, T> check) {
    QueueIndex index = monitor.index();
    return await(
        threads,
        monitor.newCondition(),
        () -> {
          index.endDelays(storage.ticker().epochMillis(), storage.ticker().nanos());
          return index.isUsedUp() ? null : check.apply(index);
        });
  }

  /**
   * Waits for the next step of {@code turn}, which gives up if the queue cannot be listed within
   * the timeout of {@code timing}. Throws the same exceptions as {@link #check}.
   */
  ConsumerStep next(QueueWaiter turn, RequestTimeouts timing) {
    try {
      return monitor.await(
          turn.changed(),
          () ->
              inspectOrRead(
                  turn.threads(),
                  () -> turn.check(monitor.assigner()),
                  timing,
                  new ConsumerStep.Abandon()));
    } finally {
      endIfUnused(() -> monitor.assigner().leave(turn));
    }
  }

  /**
   * Waits until the index has reached {@code revision}. Returns false if the watcher does not get
   * there within {@code timeout}; listing the queue may take longer.
   */
  boolean awaitRevision(ConsumerThreads threads, Revision revision, Duration timeout) {
    Condition changed = monitor.newCondition();
    await(threads, changed, () -> watcher).requestProgress();
    Deadline deadline = BlockingWaits.deadline(timeout, storage.ticker());
    Ticker.Timer timer = deadline.whenOver(() -> monitor.run(changed::signal));
    try {
      return await(threads, changed, () -> hasReached(revision, changed, deadline));
    } finally {
      timer.cancel();
    }
  }

  private @Nullable Boolean hasReached(Revision revision, Condition changed, Deadline deadline) {
    if (!monitor.index().revision().isBefore(revision)) {
      return true;
    }
    if (deadline.isOver()) {
      return false;
    }
    monitor.wakeAt(revision, changed);
    return null;
  }

  private <T> T await(ConsumerThreads threads, Condition changed, Supplier<@Nullable T> check) {
    return monitor.await(
        changed, () -> inspectOrRead(threads, check, RequestTimeouts.DEFAULT, null));
  }

  /**
   * Calls {@code check}; if it returns null, lists the queue if necessary and calls it again.
   * Called with the monitor's lock held, which is released during the listing.
   *
   * @param late the result if the listing does not finish within the timeout of {@code timing}
   */
  private <T> @Nullable T inspectOrRead(
      ConsumerThreads threads,
      Supplier<@Nullable T> check,
      RequestTimeouts timing,
      @Nullable T late) {
    while (true) {
      threads.checkOpen();
      T found = isFollowing ? check.get() : null;
      if (found != null || !needsRead()) {
        return found;
      }
      if (!monitor.withoutLock(() -> read(timing))) {
        return late;
      }
    }
  }

  private boolean needsRead() {
    return !isFollowing || monitor.index().isUsedUp();
  }

  /**
   * Lists the queue and watches it from there, unless another thread has just done so. Returns
   * false on timeout.
   */
  private boolean read(RequestTimeouts timing) {
    boolean isRead = false;
    if (BlockingWaits.tryLock(reading, timing)) {
      try {
        isRead = !monitor.get(this::beginReading) || continueListing(timing);
      } finally {
        reading.unlock();
      }
    }
    if (!isRead) {
      BlockingWaits.checkLeader(store);
    }
    return isRead;
  }

  /** Resumes an unfinished listing, or starts a new one. */
  @GuardedBy("reading")
  private boolean continueListing(RequestTimeouts timing) {
    long epoch = storage.sessions().context().epoch().getAsLong();
    QueueScan begun = epoch == scanEpoch ? unfinished : null;
    scanEpoch = epoch;
    unfinished = null; // start over after a failure
    try {
      QueueScan current = begun == null ? newScan(newest(timing)) : begun;
      if (current.resume(
          timing.next().map(time -> BlockingWaits.deadline(time, storage.ticker())))) {
        follow(current.index(), current.revision());
        return true;
      }
      unfinished = current;
      return false;
    } catch (CompactedException e) {
      if (begun != null) {
        return continueListing(timing); // the unfinished listing is too old
      }
      throw new UnavailableException("the queue was compacted while it was read", e);
    }
  }

  private QueueScan newScan(Revision revision) {
    // The cast saturates, and the capacity of the index is the upper limit.
    int wanted = (int) (FIRST_LISTING_ITEMS * Math.pow(LISTING_GROWTH, (double) reads));
    Optional<Item> lastTaken = monitor.get(monitor.index()::lastTaken);
    return new QueueScan(storage, revision, wanted, lastTaken.orElse(null));
  }

  private Revision newest(RequestTimeouts timing) {
    Bytes any = storage.keys().added();
    return store.kv().get(any, o -> timing.next().map(o::timeout).orElse(o)).revision();
  }

  /**
   * Returns false if no listing is needed. The index must not be used until the listing is done,
   * because events that the old watcher still delivers may be missing from it.
   */
  private boolean beginReading() {
    boolean begins = needsRead() && !closed;
    isFollowing &= !begins;
    return begins;
  }

  @GuardedBy("reading")
  private void follow(QueueIndex read, Revision now) {
    Handler handler = new Handler(reads + 1);
    Watcher last = watcher;
    long scanned = scanEpoch;
    monitor.change(
        () -> {
          boolean isRepaired = listedEpoch != scanned;
          listedEpoch = scanned;
          if (isRepaired) {
            monitor.index().forgetSettled();
          }
          monitor.index().reset(read, now);
          isFollowing = true;
          watcher = null;
          reads++;
          return monitor.held().afterReading(isRepaired);
        });
    if (last != null) {
      last.close(); // it may already have ended
    }
    Watcher started;
    try {
      started = store.watch().watch(storage.keys().followed(), o -> o.from(now.next()), handler);
    } catch (StoreException e) {
      monitor.run(this::stopFollowing);
      throw e;
    }
    boolean isLate =
        monitor.get(
            () -> {
              watcher = started;
              monitor.wakeAll();
              return closed;
            });
    if (isLate) {
      started.close();
    } else {
      started.requestProgress(); // for requests that went to the old watcher
    }
  }

  /** Makes one waiting thread list the queue again, while the others wait for it. */
  private void stopFollowing() {
    isFollowing = false;
    monitor.wakeAll();
  }

  /** Applies the events of the watcher that belongs to one listing. */
  private final class Handler implements WatchHandler {
    private final long reading;

    Handler(long reading) {
      this.reading = reading;
    }

    @Override
    public void onEvents(WatchSignal.Events signal) {
      changeIfCurrent(
          () -> {
            long nanos = storage.ticker().nanos();
            signal.events().forEach(event -> monitor.index().apply(event, nanos));
            monitor.index().moveTo(signal.revision());
            return monitor.held().after(signal.events());
          });
    }

    @Override
    public void onProgress(WatchSignal.Progress signal) {
      changeIfCurrent(
          () -> {
            monitor.index().moveTo(signal.revision());
            return List.of();
          });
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

    private void stop() {
      changeIfCurrent(
          () -> {
            stopFollowing();
            return List.of();
          });
    }

    private void changeIfCurrent(Supplier<List<Runnable>> change) {
      monitor.change(() -> reading == reads ? change.get() : List.of());
    }
  }
}
