package io.replistore.core.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.DeadLetter;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.request.RecipeStore;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.request.RequestTimeouts;
import io.replistore.core.recipes.request.Txns;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.recipes.session.LossSignal;
import io.replistore.core.recipes.session.RecipeEvents;
import io.replistore.core.recipes.session.SessionLease;
import io.replistore.core.time.LogThrottle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An item that a consumer has claimed. */
final class StoreClaim implements Claim, SessionLease.Dependent {
  private static final Logger log = LoggerFactory.getLogger(StoreClaim.class);

  private static final String NOT_RELEASED =
      "the last claim ended without a release; the consumer may have crashed or lost its session";

  private final RecipeStore store;
  private final QueueStorage storage;
  private final QueueMonitor monitor;
  private final BoundSession session;
  private final Taken taken;
  private final LossSignal loss;
  private final AtomicReference<State> state = new AtomicReference<>(State.HELD);

  /** Whether {@link #complete} may have removed the item without receiving the response. */
  private volatile boolean isInDoubt;

  private volatile boolean isRedriving;

  /** The thread that claimed the item. */
  private final Thread taker = Thread.currentThread();

  /**
   * The claimed item.
   *
   * @param added the revision that created the item
   * @param since the revision that created the claim
   * @param before the item's state before this claim
   */
  record Taken(String mark, Bytes value, Revision added, Revision since, Deliveries before) {
    Compare guard(QueueKeys keys) {
      return Compare.createRevision(keys.claim(mark)).isEqualTo(since);
    }
  }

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
    /** Still held, but a worker has seen its handler return. Nothing releases the item. */
    FINISHED,
    /** Still held, and the completion is retried in the background. Nothing releases the item. */
    COMPLETING,
    COMPLETED,
    RELEASED,
    LOST,
    /** Lost or completed. */
    GONE;

    boolean isHeld() {
      return this == HELD || isFinished();
    }

    boolean isFinished() {
      return this == FINISHED || this == COMPLETING;
    }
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
    if (!isOpen()) {
      session.sessionLease().remove(this); // it has ended before it was added
    }
  }

  String mark() {
    return taken.mark();
  }

  boolean isTakenBy(Thread thread) {
    return taker.equals(thread);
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
    return taken.before().count() + 1;
  }

  @Override
  public Optional<DeadLetter> deadLetter() {
    return taken.before().deadLetter();
  }

  @Override
  public FencingToken token() {
    return new FencingToken(since().value());
  }

  @Override
  public Compare guard() {
    return taken.guard(storage.keys());
  }

  @Override
  public List<Op> completion() {
    return storage.keys().completion(mark());
  }

  @Override
  public boolean isHeld() {
    return session.isAlive() && isOpen();
  }

  private boolean isOpen() {
    return Objects.requireNonNull(state.get()).isHeld();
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
    // A request to stop must not undo finished work, but it shortens the wait.
    boolean isInterrupted = Thread.interrupted();
    try {
      if (isInterrupted) {
        commitCompletion(() -> Optional.of(session.gracePeriod().next()));
      } else {
        commitCompletionOrRetry();
      }
    } catch (StoreException e) {
      throw notConfirmed(e);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Records that a worker's handler has returned. The worker must see to the completion. */
  void finish() {
    state.compareAndSet(State.HELD, State.FINISHED);
  }

  /** Whether it is {@linkplain #finish finished}, but not yet known to be completed. */
  boolean isFinished() {
    return Objects.requireNonNull(state.get()).isFinished();
  }

  /** The completion, for a transaction that also does something else; see {@link #onCompletion}. */
  Op completing() {
    isInDoubt = true;
    return Op.nested(completionRequest());
  }

  private TxnRequest completionRequest() {
    return new TxnRequest(List.of(guard()), removal(), List.of());
  }

  private List<Op> removal() {
    List<Op> ops = new ArrayList<>(completion());
    ops.add(Op.nested(storage.keys().cleanUp(mark())));
    return ops;
  }

  /** Takes the response to a completion. If its guard was false, the claim had ended before. */
  void onCompletion(TxnResult result) {
    if (result.succeeded()) {
      completed();
    } else {
      onGone(End.UNKNOWN);
    }
  }

  /**
   * Safe to retry: if the item was already completed, the guard fails and the history shows why.
   */
  private void commitCompletionOrRetry() {
    RequestTimeouts timing = storage.timeoutsOfCall();
    try {
      commitCompletion(timing);
    } catch (IndeterminateException e) {
      isInDoubt = true;
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      commitCompletion(timing);
    }
  }

  private void commitCompletion(RequestTimeouts timing) {
    if (Txns.commit(store, completionRequest(), timing).succeeded()) {
      completed();
    } else if (!isCompletedInHistory()) {
      throw failure();
    }
  }

  private StoreException notConfirmed(StoreException cause) {
    if (cause instanceof IndeterminateException) {
      isInDoubt = true;
      return cause;
    }
    return isInDoubt && !(cause instanceof HoldLostException)
        ? new IndeterminateException(
            "completion failed, but an earlier attempt may have completed the item", cause)
        : cause;
  }

  /** Completes the claim without waiting, if it is {@linkplain #finish finished}. */
  void completeInBackground() {
    if (state.compareAndSet(State.FINISHED, State.COMPLETING)) {
      isInDoubt = true;
      LogThrottle warnings = new LogThrottle(storage.ticker()::nanos, Duration.ofSeconds(10));
      new ClaimWrite(
              storage,
              session,
              this::completionRequest,
              this::onCompletion,
              failure -> {
                if (!RequestFailures.isUnreached(failure) && warnings.isDue()) {
                  log.warn(
                      "queue '{}': cannot complete the item added at revision {}; it stays claimed, retrying: {}",
                      storage.printableName(),
                      added().value(),
                      MessageText.line(StoreException.describe(failure)));
                }
              })
          .startAfterBackoff();
    }
  }

  @Override
  public void redrive() {
    QueueStorage origin = storage.origin();
    boolean mayBeCompleted = isFinished() || (isInDoubt && !isRedriving);
    if (isHeld() && !mayBeCompleted) {
      isRedriving = true;
      TxnResult result = commitRedrive(origin);
      if (result.succeeded()) {
        completed();
      } else if (!isCompletedInHistory()) {
        throw failure();
      }
    } else if (isHeld() || (isKnownToBeDone() && !isRedriving)) {
      throw new IllegalStateException("cannot redrive a dead letter after completing its claim");
    }
  }

  private TxnResult commitRedrive(QueueStorage origin) {
    try {
      return origin.readmit(taken.before().record(), value(), guard(), removal());
    } catch (IndeterminateException e) {
      isInDoubt = true;
      throw e;
    } catch (StoreException e) {
      isRedriving = isInDoubt;
      if (isInDoubt) { // for example, the queue is full because the earlier call has succeeded
        throw new IndeterminateException(
            "redrive failed, but an earlier call may have moved the item", e);
      }
      throw e;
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
    return BoundSession.loss(
        own == null ? session.lossReason().orElse(LossReason.CLOSED) : own,
        "the claim with token " + token() + " in " + storage.recipe(),
        "stop working on the item, which may be delivered again");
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
    if (state.getAndUpdate(now -> now.isHeld() ? next : now).isHeld()) {
      untrack();
      // The application may have completed the item in a transaction of its own.
      session.sendIfApplicable(storage.keys().cleanUp());
    }
  }

  private void lose(LossReason reason) {
    State before = state.getAndUpdate(now -> now.isHeld() || now == State.GONE ? State.LOST : now);
    if (before.isHeld() || before == State.GONE) {
      loss.lose(reason);
      untrack();
      reportLoss(reason);
      loss.report();
    }
  }

  private void reportLoss(LossReason reason) {
    RecipeEvents events = session.context().events();
    events.reportLoss(
        RecipeEvent.CLAIM_LOST,
        reason,
        () ->
            log.warn(
                "lost a claim recipe={} added={} token={} lease={} reason={}",
                storage.recipe(),
                added().value(),
                token(),
                session.lease(),
                reason));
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
    if (isOver && beginRelease()) {
      String error = taken.before().isReleased() ? "" : NOT_RELEASED;
      ClaimRelease.toDeadLetters(storage, taken, taken.before().count(), error)
          .commit(session, monitor, this::untrack);
    }
    return isOver;
  }

  @Override
  public void release() {
    release(Duration.ZERO);
  }

  @Override
  public void release(Duration delay) {
    release(delay, "");
  }

  @Override
  public void release(Duration delay, String error) {
    beginRelease(delay, error).ifPresent(it -> it.commit(session, monitor, this::untrack));
  }

  /** As {@link #release(Duration, String)}, without blocking. */
  void releaseInBackground(Duration delay, String error) {
    beginRelease(delay, error).ifPresent(it -> it.send(session, this::untrack));
  }

  /** Undoes the claim of an item that was not processed, so that it costs no delivery. */
  void giveBack() {
    if (beginRelease()) {
      ClaimRelease.toQueue(storage, taken, taken.before()).commit(session, monitor, this::untrack);
    }
  }

  private Optional<ClaimRelease> beginRelease(Duration delay, String error) {
    Objects.requireNonNull(error, "error");
    long dueMillis = delay.isZero() ? ItemOrder.ALWAYS_DUE : storage.dueMillis(delay);
    if (!beginRelease()) {
      return Optional.empty();
    }
    return Optional.of(
        deliveries() >= storage.deliveriesMax()
            ? ClaimRelease.toDeadLetters(storage, taken, deliveries(), error)
            : ClaimRelease.toQueue(storage, taken, taken.before().next().releasedUntil(dueMillis)));
  }

  private boolean beginRelease() {
    if (session.sessionLease().retainsKeys() || !state.compareAndSet(State.HELD, State.RELEASED)) {
      return false;
    }
    loss.forget();
    return true;
  }

  private void untrack() {
    session.sessionLease().remove(this);
    monitor.forget(this);
  }
}
