package io.replistore.core.internal.recipes.queue;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueItem;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.queue.Claimer.Caller;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.session.BoundSession;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Claims the next item of a queue, waiting for one if necessary. */
final class StoreConsumer implements QueueConsumer {
  /** How long to wait for the local index to catch up with the store. */
  private static final Duration FRESHNESS_TIMEOUT = Duration.ofSeconds(5);

  private final QueueStorage storage;
  private final QueueState queue;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** The calls of {@link #take}. The first one has a place in the line on behalf of all. */
  private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

  StoreConsumer(QueueStorage storage) {
    this.storage = storage;
    this.queue = QueueState.join(storage);
  }

  @Override
  public Optional<Claim> take(Duration timeout) {
    if (timeout.isZero()) {
      return poll(); // a single attempt must not rely on an index that may lag
    }
    Deadline deadline = BlockingWaits.deadline(timeout, storage.ticker());
    storage.sessions().checkPermitted("take");
    BoundSession session = checked(storage.sessions().now(deadline));
    RequestTimeouts timing = RequestTimeouts.until(deadline, storage.store());
    Caller caller = new Caller(session, timing, /* isWorker= */ false, null);
    Waiter waiter = new Waiter(deadline, storage, null);
    Place place = new Place(storage, /* isOfWorker= */ false);
    BooleanSupplier mustLineUp =
        () -> waiter.equals(waiters.peek()) && place.isMissing(session) && !deadline.isOver();
    waiters.add(waiter);
    try {
      while (true) {
        waiter.place = place.name();
        Optional<Item> item = queue.next(waiter, session, timing, this::checkCall, mustLineUp);
        if (item.isPresent()) {
          Claim claim = new Claimer(storage, queue, caller, item.get()).claim(place);
          if (claim != null) {
            return Optional.of(claim);
          }
        } else if (mustLineUp.getAsBoolean()) {
          place.join(session, timing);
        } else {
          return Optional.empty();
        }
      }
    } finally {
      place.leave();
      waiters.remove(waiter);
      Optional.ofNullable(waiters.peek()).ifPresent(next -> next.changed.release());
    }
  }

  /** The thread of a worker that takes an item. Neither method may block. */
  interface Taker {
    /** Whether it waits, now that no item is available. */
    boolean mayWait(Waiter waiter);

    /** An item has been reserved for it, and its claim follows. */
    void onAssigned();
  }

  /**
   * Takes an item for a thread of a worker; null at the deadline, if the waiter is outdated, or if
   * the thread may not wait.
   *
   * @param previous completed together with the new claim, or before the thread waits
   */
  @Nullable StoreClaim takeFor(
      Taker taker, Waiter waiter, BoundSession session, @Nullable StoreClaim previous) {
    RequestTimeouts timing = RequestTimeouts.DEFAULT;
    Caller caller = new Caller(session, timing, /* isWorker= */ true, previous);
    BooleanSupplier mustReturn =
        () -> (previous != null && previous.isFinished()) || !taker.mayWait(waiter);
    StoreClaim claim = null;
    while (claim == null) {
      Optional<Item> item =
          queue.next(waiter, checked(session), timing, this::checkCall, mustReturn);
      if (item.isPresent()) {
        taker.onAssigned();
        claim = new Claimer(storage, queue, caller, item.get()).claim(null);
      } else if (previous != null && previous.isFinished()) {
        previous.completeWith(storage.store(), TxnRequest.when(), timing);
      } else {
        break;
      }
    }
    return claim;
  }

  /** Whether a consumer or a worker other than that of {@code own} takes items. */
  boolean hasPeers(Place own) {
    return queue.hasPeers(own);
  }

  @Override
  public Optional<Claim> poll() {
    storage.sessions().checkPermitted("poll");
    BoundSession session = checked(storage.sessions().now());
    awaitNewest();
    while (true) {
      Optional<Item> first = queue.first(this::checkCall, /* reserves= */ true);
      if (first.isEmpty()) {
        return Optional.empty();
      }
      Caller caller = new Caller(session, storage.timeoutsOfCall(), /* isWorker= */ false, null);
      Claim claim = new Claimer(storage, queue, caller, first.get()).claim(null);
      if (claim != null) {
        return Optional.of(claim);
      }
    }
  }

  private static BoundSession checked(BoundSession session) {
    session.sessionLease().checkSpace();
    return session;
  }

  @Override
  public Optional<QueueItem> peek() {
    ConflictRetry retry = new ConflictRetry(storage::recipe);
    while (true) {
      awaitNewest();
      Item item = queue.first(this::checkCall, /* reserves= */ false).orElse(null);
      if (item == null) {
        return Optional.empty();
      }
      Optional<KeyValue> value = storage.store().kv().get(storage.keys().value(item.id())).find();
      if (value.isPresent()) {
        return Optional.of(
            new QueueItem(value.get().value(), item.added(), item.deliveries().deadLetter()));
      }
      retry.failed(); // it was completed meanwhile
    }
  }

  private void awaitNewest() {
    Revision newest = storage.store().kv().get(storage.keys().added()).revision();
    if (!queue.awaitRevision(newest, FRESHNESS_TIMEOUT, this::checkCall)) {
      throw new UnavailableException(
          "timed out waiting for this member's view of "
              + storage.recipe()
              + " to catch up; safe to retry");
    }
  }

  private void checkCall() {
    if (Thread.interrupted()) {
      throw BlockingWaits.interrupted(new InterruptedException());
    }
    if (closed.get()) {
      throw new IllegalStateException("the consumer is closed");
    }
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      queue.leave();
    }
  }
}
