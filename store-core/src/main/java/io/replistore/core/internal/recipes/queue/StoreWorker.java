package io.replistore.core.internal.recipes.queue;

import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.DaemonPool;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.recipes.queue.Waiter.Worker;
import io.replistore.core.internal.recipes.queue.WorkerPace.Failure;
import io.replistore.core.internal.recipes.runtime.FailureStreak;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.session.BoundSession;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A worker: one {@link Slot} for each concurrent item. Its threads are its own, because handlers
 * may block for longer, and in greater numbers, than the store's listener pools allow.
 *
 * <p>Slots start on demand. One of them waits for the next item, and starts another before it
 * claims that item, so a burst is claimed concurrently. Any other slot ends when it has found no
 * item for {@link #LINGER}, and leaves its thread to the pool.
 */
final class StoreWorker implements QueueWorker, OpenWork.Work {
  private static final Log log = Slf4jLog.of(StoreWorker.class);

  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  /** After a failure, a slot waits only this long for an item, to report that it works again. */
  private static final Duration RECHECK = Duration.ofSeconds(1);

  /**
   * Slots that are already waiting claim a batch of new items at once, so their claims share a log
   * entry. Slots that must start first do so one after the other.
   */
  private static final Duration LINGER = Duration.ofSeconds(1);

  private final QueueStorage storage;
  private final QueueHandler handler;
  private final WorkerOptions options;
  private final StoreConsumer consumer;
  private final WorkerPace pace;
  private final WorkerHealth health;
  private final Place place;

  /** Has a spare thread for each slot. A further slot is queued until a hung handler returns. */
  private final DaemonPool threads;

  /** The slots that are running and not abandoned. */
  private final Set<Slot> slots = ConcurrentHashMap.newKeySet();

  /** How many more slots may start. */
  private final Semaphore vacancies;

  /** The slot that waits for the next item. */
  private final AtomicReference<@Nullable Slot> waiting = new AtomicReference<>();

  private final AtomicBoolean isStopping = new AtomicBoolean();

  /** Completes when it has stopped, and no slot is left. */
  private final CompletableFuture<Void> drained = new CompletableFuture<>();

  /** Whether closing has stopped waiting. */
  private volatile boolean isDrainOver;

  private StoreWorker(QueueStorage storage, QueueHandler handler, WorkerOptions options) {
    int slots = options.concurrency();
    this.storage = storage;
    this.handler = handler;
    this.options = options;
    this.consumer = new StoreConsumer(storage);
    this.pace = new WorkerPace(storage.ticker(), options, storage.options().deliveriesMax());
    this.health = new WorkerHealth(storage, options, pace);
    this.place = new Place(storage, /* isOfWorker= */ true);
    this.vacancies = new Semaphore(slots);
    this.threads =
        new DaemonPool(
            "replistore-worker-" + storage.printableName(), 2 * slots, 2 * slots, () -> {});
  }

  static QueueWorker start(QueueStorage storage, QueueHandler handler, WorkerOptions options) {
    StoreWorker worker = new StoreWorker(storage, handler, options);
    worker.addSlot(false);
    storage.sessions().registry().work().add(storage.printableName(), worker, worker.drained);
    return worker;
  }

  /** Does nothing if the concurrency is reached. */
  private void addSlot(boolean followsFailedRetry) {
    if (!isStopping.get() && vacancies.tryAcquire()) {
      Tasks.executeOrRetry(threads, storage.ticker(), new Slot(followsFailedRetry), () -> {});
    }
  }

  private void addSlotUnlessOneWaits() {
    if (waiting.get() == null) {
      addSlot(false);
    }
  }

  /** Takes no further item. Returns false if that was already so. */
  private boolean stopOnce() {
    if (!isStopping.compareAndSet(false, true)) {
      return false;
    }
    consumer.close();
    place.leave();
    health.close();
    slots.forEach(slot -> slot.wakeUp.release());
    threads.shutdown();
    if (slots.isEmpty()) {
      drained.complete(null);
    }
    return true;
  }

  @Override
  public void stop() {
    stopOnce();
  }

  @Override
  public Collection<Thread> threads() {
    return threads.threads();
  }

  @Override
  public Duration drainTimeout() {
    return options.drainTimeout();
  }

  @Override
  public void interrupt() {
    isDrainOver = true;
    slots.forEach(Slot::onDrainTimeout);
  }

  @Override
  public void abandon() {
    slots.forEach(Slot::abandon);
  }

  @Override
  public void close() {
    stop();
    if (threads.isInside() || waitsFor(Set.of()) || awaitSlots(options.drainTimeout())) {
      return;
    }
    interrupt();
    boolean isInterrupted = Thread.interrupted();
    if (!awaitSlots(OpenWork.LAST_WAIT)) {
      abandon();
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** In real time, because the store's clock may be manual or closed. */
  private boolean awaitSlots(Duration timeout) {
    try {
      drained.get(Nanos.of(timeout), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  /** The loop of one thread. */
  private final class Slot implements Runnable, StoreConsumer.Taker, HandlerCall.Owner {
    final Semaphore wakeUp = new Semaphore(0);
    final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Backoff backoff = new Backoff();
    private volatile @Nullable HandlerCall call;

    /** The previous item, which the next write completes. */
    private @Nullable StoreClaim previous;

    private boolean hasFailed;

    /** Whether it waits even beside another slot: for its probe, or to report that it works. */
    private boolean mustWait;

    /** Whether it has found no item while another slot waits. */
    private boolean isSurplus;

    private volatile long beganNanos;

    /** Whether its last item was a retry that has failed again. A replacement inherits this. */
    private volatile boolean followsFailedRetry;

    Slot(boolean followsFailedRetry) {
      this.followsFailedRetry = followsFailedRetry;
    }

    @Override
    public void run() {
      slots.add(this);
      Throwable failure = null;
      try {
        while (!ended.isDone() && (!isStopping.get() || (isCompleting() && !isDrainOver))) {
          try {
            if (failure == null) {
              step();
            } else {
              onRequestFailed(failure); // here, because it may run out of memory too
              failure = null;
            }
          } catch (RuntimeException | Error e) {
            failure = e;
            completeInBackground();
          }
        }
        completeInBackground(); // the drain may have ended before its completion
      } finally {
        end();
      }
    }

    private void completeInBackground() {
      if (previous != null) {
        previous.completeInBackground();
      }
    }

    private boolean isCompleting() {
      return previous != null && previous.isFinished();
    }

    private void step() {
      if (previous != null && previous.isFinished() && isStopping.get()) {
        previous.complete();
        return;
      }
      try {
        previous = take(pace.beginProbe(this));
        if (previous != null) {
          process(previous);
        } else if (isSurplus) {
          end();
          addSlotUnlessOneWaits(); // The other slot may have got an item, and found no vacancy.
        }
      } finally {
        pace.endProbe(this);
      }
    }

    private @Nullable StoreClaim take(@Nullable Deadline pause) {
      boolean isProbe = pause != null;
      boolean takesShare = !isProbe && !pace.isProbing();
      BoundSession current = storage.sessions().now();
      if (takesShare) {
        place.join(current, RequestTimeouts.DEFAULT);
      }
      if (isStopping.get() || pace.isProbing()) {
        place.leave(); // It may have joined just after another thread had left.
      }
      Duration timeout = hasFailed ? RECHECK : isProbe ? FailureStreak.PAUSE_MAX : FOREVER;
      Deadline deadline = Deadline.after(timeout, storage.ticker());
      Worker worker =
          new Worker(
              pace, takesShare, followsFailedRetry, pause, place.prefix(), options.itemTimeout());
      mustWait = isProbe || hasFailed;
      isSurplus = false;
      StoreClaim next;
      try {
        next = consumer.takeFor(this, new Waiter(deadline, storage, worker), current, previous);
      } finally {
        waiting.compareAndSet(this, null);
      }
      if (hasFailed) {
        hasFailed = false;
        backoff.reset();
        health.requests.onWorking();
      } else if (next == null && deadline.isOver()) {
        pace.onProbeFoundNothing(deadline.nanos() - timeout.toNanos());
      }
      return next;
    }

    @Override
    public boolean mayWait(Waiter waiter) {
      if (waiting.compareAndSet(null, this) || equals(waiting.get()) || mustWait) {
        waiter.linger = null;
        return true;
      }
      if (waiter.linger == null) {
        waiter.linger = Deadline.inRealTime(LINGER);
      }
      isSurplus = waiter.linger.isOver();
      return !isSurplus;
    }

    @Override
    public void onAssigned() {
      waiting.compareAndSet(this, null);
      addSlotUnlessOneWaits();
    }

    private void process(StoreClaim claim) {
      followsFailedRetry = false;
      beganNanos = storage.ticker().nanos();
      try {
        HandlerCall current = new HandlerCall(storage, options, claim, this);
        call = current; // first, so that close() either sees the call or prevents it
        if (isStopping.get() || !claim.isHeld()) {
          claim.giveBack();
        } else if (!current.run(handler)) {
          ended.join();
          health.onAbandonedHandlerReturned();
        }
      } catch (RuntimeException | Error e) {
        claim.release(options.backoffMin(), e.getClass().getName(), false);
        throw e;
      } finally {
        call = null;
      }
    }

    private void onRequestFailed(Throwable cause) {
      if (isStopping.get() && (cause instanceof IllegalStateException || !isCompleting())) {
        return; // the consumer was closed
      }
      StoreException failure = RequestFailures.asStoreException(cause);
      if (RequestFailures.isFinal(cause) || hasLostOwnSession()) {
        if (stopOnce() && !(failure instanceof StoreClosedException)) {
          log.warn(
              "queue '{}': the worker has stopped: {}",
              storage.printableName(),
              MessageText.line(StoreException.describe(failure)));
        }
        previous = null;
        return;
      }
      hasFailed = true;
      health.requests.onFailure(failure);
      storage.sessions().registry().pauses().after(backoff.next(), wakeUp::release);
      wakeUp.acquireUninterruptibly();
      Thread.interrupted(); // only a handler can be interrupted; a stray one would fail every take
    }

    private boolean hasLostOwnSession() {
      return !storage.sessions().isReplaced()
          && storage.sessions().next().isCompletedExceptionally();
    }

    @Override
    public void onSuccess(StoreClaim claim) {
      pace.onSuccess(claim.since());
      health.onHandlerEnded();
    }

    @Override
    public boolean onFailure(StoreClaim claim, Failure failure, Throwable cause) {
      followsFailedRetry = claim.deliveries() > 1;
      long nanos = storage.ticker().nanos() - beganNanos;
      boolean isForgiven =
          pace.onFailure(claim.item(), failure, cause, nanos, consumer.hasPeers(place));
      health.onHandlerEnded();
      if (pace.isProbing()) {
        place.leave();
      }
      return isForgiven;
    }

    @Override
    public void onAbandoned() {
      health.onHandlerAbandoned();
      pace.endProbe(this);
      end();
      addSlot(followsFailedRetry);
    }

    void onDrainTimeout() {
      wakeUp.release();
      HandlerCall current = call;
      if (current != null) {
        current.onDrainTimeout();
      }
    }

    void abandon() {
      HandlerCall current = call;
      if (current != null) {
        current.abandon();
      }
      end();
    }

    private void end() {
      if (slots.remove(this) && slots.isEmpty() && isStopping.get()) {
        var _ = Futures.of(() -> storage.store().async().txn(storage.keys().cleanUp()));
        drained.complete(null);
      }
      if (ended.complete(true)) {
        vacancies.release();
      }
    }
  }
}
