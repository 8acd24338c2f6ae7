package io.replistore.core.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.request.ReserveAccess;
import io.replistore.core.recipes.request.Txns;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.recipes.session.LossSignal;
import io.replistore.core.recipes.session.SessionLease;
import io.replistore.core.util.Futures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An item that a consumer has claimed. */
final class StoreClaim implements Claim, SessionLease.Dependent {
  private static final Logger log = LoggerFactory.getLogger(StoreClaim.class);

  private final ReplicatedStore store;
  private final QueueStorage storage;
  private final QueueMonitor monitor;
  private final BoundSession session;
  private final Taken taken;
  private final LossSignal loss;
  private final AtomicReference<State> state = new AtomicReference<>(State.HELD);

  /** Whether {@link #complete} may have removed the item without receiving the response. */
  private volatile boolean isInDoubt;

  /** The release that is retried until it is confirmed. */
  private volatile @Nullable TxnRequest pendingRelease;

  /**
   * The claimed item.
   *
   * @param added the revision that created the item
   * @param since the revision that created the claim
   * @param deliveries how often the item was claimed, including this time
   */
  record Taken(String mark, Bytes value, Revision added, Revision since, long deliveries) {}

  /** How the claim's key was deleted. */
  enum End {
    /** Together with the item, so this claim completed it. */
    COMPLETED,
    /** Without the item. */
    LOST,
    /** The deletion was not observed. */
    UNKNOWN
  }

  private enum State {
    HELD,
    COMPLETED,
    RELEASED,
    LOST,
    /** Lost or completed. */
    GONE
  }

  StoreClaim(QueueStorage storage, QueueMonitor monitor, BoundSession session, Taken taken) {
    this.store = storage.store();
    this.storage = storage;
    this.monitor = monitor;
    this.session = session;
    this.taken = taken;
    this.loss = new LossSignal(session.context());
  }

  /** Starts tracking the end of the claim. Called once. */
  void start() {
    monitor.hold(this);
    session.sessionLease().add(this);
    if (state.get() != State.HELD) {
      session.sessionLease().remove(this); // it has ended before it was added
    }
  }

  String mark() {
    return taken.mark();
  }

  /** The revision that created the claim. */
  Revision since() {
    return taken.since();
  }

  @Override
  public Bytes value() {
    return taken.value();
  }

  @Override
  public Revision added() {
    return taken.added();
  }

  @Override
  public long deliveries() {
    return taken.deliveries();
  }

  @Override
  public FencingToken token() {
    return new FencingToken(since().value());
  }

  @Override
  public Compare guard() {
    return Compare.createRevision(key()).isEqualTo(since());
  }

  private Bytes key() {
    return storage.keys().claim(mark());
  }

  @Override
  public List<Op> completion() {
    return storage.keys().completion(mark());
  }

  @Override
  public boolean isHeld() {
    return session.isAlive() && state.get() == State.HELD;
  }

  @Override
  public Subscription onLost(LossListener listener) {
    return loss.add(listener);
  }

  @Override
  public void complete() {
    if (!isHeld() && isKnownToBeDone()) {
      return;
    }
    try {
      commitCompletion();
    } catch (IndeterminateException e) {
      isInDoubt = true;
      completeAgain(e);
    } catch (UnavailableException e) {
      throw isInDoubt
          ? new IndeterminateException(
              "completion failed, but an earlier call may have completed the item", e)
          : e;
    }
  }

  private void commitCompletion() {
    TxnResult result =
        store
            .txn()
            .when(guard())
            .then(completion().toArray(Op[]::new))
            .then(Op.nested(storage.keys().cleanUp(mark())))
            .commit();
    if (result.succeeded()) {
      completed();
    } else if (!isCompletedInHistory()) {
      throw failure();
    }
  }

  /**
   * Whether it was completed. Throws if it was released or lost, or if that cannot be determined.
   */
  private boolean isKnownToBeDone() {
    State now = state.get();
    boolean mayBeDone = isInDoubt || now == State.GONE;
    if (now == State.COMPLETED || (mayBeDone && isCompletedInHistory())) {
      return true;
    }
    throw failure();
  }

  private StoreException failure() {
    LossReason own =
        loss.reason(); // also null if the session has ended but not yet notified this claim
    return BoundSession.loss(own == null ? session.lossReason().orElse(LossReason.CLOSED) : own);
  }

  /**
   * Safe to retry: if the item was already completed, the guard fails and the history shows why.
   */
  private void completeAgain(IndeterminateException lost) {
    if (Thread.currentThread().isInterrupted()) {
      throw lost;
    }
    try {
      commitCompletion();
    } catch (StoreException e) {
      if (!isInDoubt) {
        throw e;
      }
      lost.addSuppressed(e);
      throw lost;
    }
  }

  /**
   * Whether the claim's key was deleted together with the item. If not, the claim is lost, and no
   * completion in flight can change that.
   *
   * @throws IndeterminateException if the history does not show it
   */
  private boolean isCompletedInHistory() {
    boolean isCompleted = storage.isCompleted(mark(), since());
    if (isCompleted) {
      completed();
    } else {
      isInDoubt = false;
      lose(session.lossReason().orElse(LossReason.DELETED));
    }
    return isCompleted;
  }

  private void completed() {
    state.set(State.COMPLETED);
    loss.forget();
    untrack();
  }

  /** Its key is gone. Called by the monitor, with no lock held. */
  void onGone(End end) {
    if (end == End.LOST) {
      lose(LossReason.DELETED);
      return;
    }
    State next = end == End.COMPLETED ? State.COMPLETED : State.GONE;
    if (state.compareAndSet(State.HELD, next)) {
      untrack();
      // The application may have completed the item in a transaction of its own.
      session.sendIfApplicable(storage.keys().cleanUp(mark()));
    }
  }

  private void lose(LossReason reason) {
    if (state.compareAndSet(State.HELD, State.LOST)
        || state.compareAndSet(State.GONE, State.LOST)) {
      loss.lose(reason);
      untrack();
      loss.report();
    }
  }

  @Override
  public void onLeaseEnd(LossReason reason) {
    lose(reason);
    if (state.get() == State.RELEASED) {
      monitor.forget(this);
    }
  }

  /**
   * Moves the item to the dead-letter queue if it had used up its deliveries before this claim, as
   * after a crash during the last one. Returns whether it had.
   */
  boolean releaseIfOverLimit() {
    boolean isOver = deliveries() > storage.deliveriesMax();
    if (isOver) {
      release();
    }
    return isOver;
  }

  @Override
  public void release() {
    release(Duration.ZERO);
  }

  @Override
  public void release(Duration delay) {
    long dueMillis = storage.dueMillis(delay);
    if (session.sessionLease().retainsKeys() || !state.compareAndSet(State.HELD, State.RELEASED)) {
      return;
    }
    loss.forget();
    TxnRequest request =
        TxnRequest.when(guard()).then(releasing(delay, dueMillis).toArray(Op[]::new));
    try {
      TxnResult result =
          Txns.commit(
              ReserveAccess.of(store), request, () -> Optional.of(session.gracePeriod().next()));
      if (result.succeeded()) {
        monitor.awaitBriefly(result.revision()); // Otherwise the next take could skip the item.
      }
      released(result);
    } catch (StoreException e) {
      // The release failed or its outcome is unknown. Retry now and after each renewal until it is
      // confirmed.
      session.gracePeriod().onNoResponse();
      pendingRelease = request;
      onLeaseRenewed();
    }
  }

  private boolean isLastDelivery() {
    return deliveries() >= storage.deliveriesMax();
  }

  private List<Op> releasing(Duration delay, long dueMillis) {
    if (isLastDelivery()) {
      return storage.deadLettering(mark(), value());
    }
    if (delay.isZero()) {
      return List.of(Op.delete(key()));
    }
    Bytes delayed = new Deliveries(deliveries(), dueMillis).toBytes();
    return List.of(Op.put(storage.keys().item(mark()), delayed), Op.delete(key()));
  }

  private void released(TxnResult result) {
    pendingRelease = null;
    if (result.succeeded() && isLastDelivery()) {
      log.warn(
          "queue '{}': moved the item added at revision {} to the dead-letter queue; deliveriesMax: {}",
          storage.name(),
          added().value(),
          storage.deliveriesMax());
    }
    untrack();
  }

  private void untrack() {
    session.sessionLease().remove(this);
    monitor.forget(this);
  }

  @Override
  public void onLeaseRenewed() {
    TxnRequest request = pendingRelease;
    if (request == null) {
      return;
    }
    CompletableFuture<?> unused =
        Futures.of(() -> ReserveAccess.of(store).async().txn(request))
            .whenComplete(
                (result, failure) -> {
                  if (failure == null) {
                    released(result);
                  } else {
                    onReleaseFailed(Futures.cause(failure));
                  }
                });
  }

  /** Unlike an outage, a rejection may last, and the item stays claimed meanwhile. */
  private void onReleaseFailed(Throwable cause) {
    if (cause instanceof RequestException || cause instanceof NoSpaceException) {
      log.warn(
          "queue '{}': cannot release the item added at revision {}; it stays claimed, retrying: {}",
          storage.name(),
          added().value(),
          cause.getMessage());
    }
  }
}
