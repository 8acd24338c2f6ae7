package io.replistore.core.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.queue.QueueIndex.Item;
import io.replistore.core.recipes.request.Nonces;
import io.replistore.core.recipes.request.RequestTimeouts;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.recipes.session.FenceKey;
import io.replistore.core.recipes.session.PendingDeletion;
import io.replistore.core.recipes.session.SessionLease;
import io.replistore.core.time.Deadline;
import io.replistore.core.time.Nanos;
import io.replistore.core.time.Ticker;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;

/** One thread waiting for an item, for the duration of its call. */
final class QueueWaiter implements AutoCloseable {
  private static final Op[] NOTHING = {};
  private static final AtomicLong NUMBER = new AtomicLong();

  private final long number = NUMBER.incrementAndGet();

  private final QueueStorage storage;
  private final QueueMonitor monitor;
  private final ConsumerThreads threads;
  private final BoundSession session;
  private final Deadline deadline;
  private final Patience patience;
  private final Piggyback piggyback;
  private final Thread thread = Thread.currentThread();
  private final Condition changed;
  private final SessionLease.Dependent onSessionEnd;
  private final Ticker.Timer timeoutTimer;

  /**
   * The mark of its place in the line; null if it has none. Each place has a unique mark, so
   * deleting one cannot affect the next. Changed only by the owning thread, while it is not
   * waiting.
   */
  private @Nullable String place;

  /** Whether a full store has rejected its place. It then waits behind all that have one. */
  private boolean isWithoutPlace;

  QueueWaiter(
      QueueStorage storage,
      QueueMonitor monitor,
      ConsumerThreads threads,
      BoundSession session,
      Deadline deadline,
      Patience patience,
      Piggyback piggyback) {
    this.patience = patience;
    this.piggyback = piggyback;
    this.storage = storage;
    this.monitor = monitor;
    this.threads = threads;
    this.session = session;
    this.deadline = deadline;
    Condition condition = monitor.newCondition();
    this.changed = condition;
    this.onSessionEnd = reason -> monitor.run(condition::signal);
    this.timeoutTimer = deadline.whenOver(() -> monitor.run(condition::signal));
    session.sessionLease().add(onSessionEnd);
    monitor.run(() -> threads.begin(this));
  }

  /** Ascending in arrival order. */
  long number() {
    return number;
  }

  boolean isWorker() {
    return patience.isWorker();
  }

  ConsumerThreads threads() {
    return threads;
  }

  Condition changed() {
    return changed;
  }

  /** Wakes this thread. Called with the monitor's lock held. */
  void wake() {
    changed.signal();
  }

  @Nullable String place() {
    return place;
  }

  /** The next step; null to keep waiting. Called with the monitor's lock held. */
  @Nullable ConsumerStep check(ItemAssigner assigner) {
    if (session.sessionLease().loss().reason() != null) {
      return new ConsumerStep.CheckSession();
    }
    boolean isOver = deadline.isOver(); // first, so that a suspect holds back no item any more
    Item item = assigner.next(this);
    if (item != null) {
      return new ConsumerStep.Take(item);
    }
    boolean isUsedUp = monitor.index().isUsedUp();
    if (!isUsedUp && !isOver && threads.isInLine(this) && place == null && !isWithoutPlace) {
      return new ConsumerStep.LineUp();
    }
    if (piggyback.isPending()) {
      return new ConsumerStep.Complete();
    }
    // A queue that is used up is listed before waiting or giving up.
    return isOver && !isUsedUp ? new ConsumerStep.Abandon() : null;
  }

  /** Whether it treats {@code item} as a suspect. Without a limit, a consumer blames no item. */
  boolean suspects(Item item) {
    return (patience.isWorker() || storage.deliveriesMax() != QueueOptions.UNLIMITED)
        && Isolation.isSuspect(item.deliveries(), storage.deliveriesMax());
  }

  /** The end of its patience with an isolation that began at {@code sinceNanos}. */
  long heldBackUntil(long sinceNanos, HeldClaims held) {
    long endNanos = Nanos.plus(sinceNanos, Nanos.of(patience.limit()));
    if (patience.isWorker()) {
      return endNanos;
    }
    return held.hasOneOf(thread) ? Long.MIN_VALUE : Math.min(endNanos, deadline.nanos());
  }

  /** Joins the end of the line. Must be retried if the gate has moved. */
  void lineUp(RequestTimeouts timing) {
    String mark = Nonces.next();
    Bytes key = storage.keys().line(mark);
    TxnRequest request =
        TxnRequest.when(session.fenceKey().unmoved(session.fenceKey().revision()))
            .then(Op.put(key, Bytes.empty(), o -> o.lease(session.lease())))
            .orElse(session.fenceKey().check());
    try {
      TxnResult result = piggyback.commit(storage.store(), request, timing);
      if (result.succeeded()) {
        place = mark;
      } else {
        session.fenceKey().isAt(FenceKey.of(result));
      }
    } catch (NoSpaceException e) {
      isWithoutPlace = true;
    } catch (LeaseNotFoundException e) {
      throw session.leaseNotFound();
    } catch (IndeterminateException e) {
      PendingDeletion.remove(session, key, PendingDeletion.Doubt.CREATION);
      throw new UnavailableException("take failed; no item was claimed; safe to retry", e);
    }
  }

  /** The operations that remove it from the line as part of a claim's transaction. */
  Op[] leaving() {
    return place == null ? NOTHING : new Op[] {Op.delete(storage.keys().line(place))};
  }

  /** It has left the line with a claim. */
  void hasLeft() {
    place = null;
  }

  /** Leaves the line if it is still there, without blocking. */
  @Override
  public void close() {
    timeoutTimer.cancel();
    session.sessionLease().remove(onSessionEnd);
    if (place != null) {
      PendingDeletion.remove(session, storage.keys().line(place), PendingDeletion.Doubt.OTHER);
    }
    monitor.run(() -> threads.end(this));
  }

  /** The next step of a waiting thread. */
  sealed interface ConsumerStep {
    /** Claims a reserved item. */
    record Take(Item item) implements ConsumerStep {}

    record LineUp() implements ConsumerStep {}

    /** Completes the previous item, before the thread waits. */
    record Complete() implements ConsumerStep {}

    record Abandon() implements ConsumerStep {}

    /** Checks the session, which may have ended. */
    record CheckSession() implements ConsumerStep {}
  }
}
