package io.replistore.core.internal.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.LossSignal;
import io.replistore.core.internal.recipes.session.PendingDeletion;
import io.replistore.core.internal.recipes.session.RecipeName;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The acquisition of a lock, of permits or of leadership: a place in a queue of keys, from its
 * creation to its end. It is driven by responses and watch events, so no thread blocks here.
 *
 * <pre>
 *   ENTERING ---> WAITING ---> HELD
 *       |            |           |
 *       +------------+-----------+--> ENDED
 * </pre>
 *
 * <p>No lock is held while anything else is called.
 */
public final class Acquisition implements SessionLease.Dependent, Waiters.Waiter {
  private enum State {
    ENTERING,
    WAITING,
    HELD,
    ENDED
  }

  /** Reports whether a place can wait for its turn. Called on any thread; must not block. */
  public interface WaitListener {
    WaitListener NONE = new WaitListener() {};

    /** The place is taken, and its predecessors are being watched. */
    default void onWaiting() {}

    /** Its predecessors cannot be read or watched. The place is kept, and that is retried. */
    default void onRetrying(StoreException cause) {}
  }

  private final BoundSession session;
  private final QueuedKey queued;
  private final Mode mode;

  /** Whether it may wait for others. */
  private volatile boolean waits;

  /**
   * Whether it must wait, as far as is known without reading the queue. Written before {@link
   * #waits} is read, and read after that is written. The same holds for {@link #queue}.
   */
  private volatile boolean isBehind;

  private final LossSignal loss;
  private final Backoff checks = new Backoff();
  private final CompletableFuture<Boolean> outcome = new CompletableFuture<>();
  private final CompletableFuture<Boolean> entered = new CompletableFuture<>();
  private final AtomicReference<State> state = new AtomicReference<>(State.ENTERING);

  /** The queue that it waits or waited in. */
  private volatile @Nullable WaitQueue queue;

  /** Whether it no longer needs to wait for any predecessor. */
  private volatile boolean isFirst;

  /** Only the call that has ended the hold uses this. */
  private volatile boolean isLossReported;

  /** Written before the state is WAITING. */
  private volatile Revision token = Revision.ZERO;

  private volatile WaitListener listener = WaitListener.NONE;

  /** A place that is not taken yet. */
  public Acquisition(QueuedKey queued, Mode mode) {
    this.queued = queued;
    this.session = queued.session();
    this.mode = mode;
    this.waits = mode == Mode.WAIT;
    this.loss = new LossSignal(session.context());
  }

  /** Takes the place. Called once; does not block. */
  public void enter() {
    enter(RequestTimeouts.DEFAULT);
  }

  /** As {@link #enter()}, and reports to {@code progress} until the {@link #outcome}. */
  public void enter(WaitListener progress) {
    listener = progress;
    enter();
  }

  void enter(RequestTimeouts timing) {
    enter((request, then) ->
        session.send(request, o -> timing.next().map(o::timeout).orElse(o), then));
  }

  /** Like {@link #enter()}, but blocks until it is known whether the place was taken. */
  void enterAndWait(RequestTimeouts timing) {
    enter((request, then) -> session.sendAndWait(request, timing, then));
  }

  private void enter(QueuedKey.Enqueue.Sender sender) {
    try {
      session.sessionLease().checkSpace();
    } catch (OverloadedException e) {
      releaseTicket();
      abandon(e);
      return;
    }
    session.sessionLease().add(this);
    new QueuedKey.Enqueue(this, queued, mode, sender).send();
  }

  /**
   * Completes with true when the place is held, and with false if others are ahead and it may not
   * wait, or may no longer. If it fails, nothing is held, and the failure is meant for the
   * application.
   */
  public CompletableFuture<Boolean> outcome() {
    return outcome;
  }

  /** Completes when the place is taken, or with the {@link #outcome} if that is earlier. */
  CompletableFuture<?> entered() {
    return CompletableFuture.anyOf(entered, outcome);
  }

  public BoundSession session() {
    return session;
  }

  @Override
  public Bytes key() {
    return queued.key();
  }

  @Override
  public Predecessors predecessors() {
    return queued.predecessors();
  }

  /**
   * Frees the key for reuse. It must not exist, and no request that changes it may be in flight.
   */
  public void releaseTicket() {
    session.sessionLease().tickets().release(key());
  }

  /** The revision at which it was taken, once it is held. */
  @Override
  public Revision token() {
    return token;
  }

  public LossSignal loss() {
    return loss;
  }

  boolean isEnded() {
    return state.get() == State.ENDED;
  }

  public boolean isHeld() {
    return state.get() == State.HELD
        && session.sessionLease().isAlive()
        && state.get() == State.HELD;
  }

  /** The place is taken, at {@code revision}; {@code isAlone} if no other key existed. */
  void onEntered(Revision revision, boolean isAlone) {
    token = revision;
    if (state.compareAndSet(State.ENTERING, State.WAITING)) {
      isFirst = isAlone;
      resume();
      entered.complete(true);
      if (!waits) {
        limitDecision();
      }
    } else { // it was given up meanwhile
      PendingDeletion.remove(session, key(), PendingDeletion.Doubt.NONE);
    }
  }

  /** The place was not taken, because it would have to wait. */
  void onNotFree() {
    end();
    outcome.complete(false);
  }

  /** Marks the existing place as held, or waits for its predecessors. */
  private void resume() {
    if (isFirst) {
      hold();
      return;
    }
    if (mode == Mode.WAIT && predecessors().space() == 0) {
      isBehind = true;
      if (!waits) {
        retreat();
        return;
      }
    }
    WaitQueue joined =
        WaitQueue.join(session.registry(), session.store(), this, mode == Mode.IMMEDIATE);
    queue = joined;
    if (state.get() == State.ENDED) {
      joined.leave(this);
    } else if (mode == Mode.WAIT && !waits) {
      joined.expedite(this);
    }
  }

  @Override
  public void onTurn() {
    isFirst = true;
    check();
  }

  @Override
  public void onWatched() {
    checks.reset();
    listener.onWaiting();
  }

  @Override
  public void onBehind() {
    retreat();
  }

  @Override
  public void onUnknown(@Nullable StoreException cause) {
    if (cause == null || RequestFailures.isRetryable(cause)) {
      if (cause != null) {
        listener.onRetrying(cause);
      }
      session.context().ticker().schedule(checks.next(), this::check);
    } else {
      abandon(cause);
    }
  }

  /** Leaves the queue if it has to wait, now or when that is known. */
  void stopWaiting() {
    waits = false;
    WaitQueue joined = queue;
    if (isBehind) {
      retreat();
    } else if (joined != null) {
      joined.expedite(this); // it may fit beside the current holders
    }
    limitDecision();
  }

  /**
   * Whether it has to wait is known only once the queue is read, which a client retries throughout
   * an outage. A place that may not wait gives that the time of one response.
   */
  private void limitDecision() {
    if (state.get() == State.WAITING) {
      Ticker ticker = session.context().ticker();
      Duration limit =
          BlockingWaits.requestTimeout(Deadline.after(Duration.ZERO, ticker), session.store());
      Ticker.Timer timer =
          ticker.schedule(
              limit,
              () ->
                  abandon(
                      session.store().cluster().leader().isEmpty()
                          ? BlockingWaits.noLeader(session.store())
                          : new DeadlineExceededException(limit)));
      var _ = outcome.whenComplete((held, failure) -> timer.cancel());
    }
  }

  /** Gives up the place, unless it is held or was just abandoned. */
  private void retreat() {
    if (giveUp()) {
      outcome.complete(false);
    }
  }

  private void hold() {
    if (session.sessionLease().isAlive() && state.compareAndSet(State.WAITING, State.HELD)) {
      outcome.complete(true);
    }
  }

  /** Reads whether its key still exists, as far as this member knows. */
  private void check() {
    if (state.get() == State.WAITING) {
      session.send(queued.check(), TxnOptions::serializable, this::onSeen);
    }
  }

  private void onSeen(@Nullable TxnResult seen, @Nullable StoreException failure) {
    if (seen == null) {
      onUnknown(failure);
    } else if (!QueuedKey.stillExists(seen, token)) {
      lose(LossReason.DELETED);
    } else if (state.get() == State.WAITING) {
      resume();
    }
  }

  /** Ends it, unless it is held, and fails the outcome with {@code failure}. */
  public boolean abandon(StoreException failure) {
    return giveUp() && outcome.completeExceptionally(failure);
  }

  /** Gives up the place without blocking, whether or not it is held. */
  void discard() {
    retreat();
    if (release()) {
      PendingDeletion.remove(session, key(), PendingDeletion.Doubt.NONE);
    }
  }

  /** Ends it and returns true, unless it is held. */
  private boolean giveUp() {
    State before = state.getAndUpdate(now -> now == State.HELD ? now : State.ENDED);
    if (before == State.HELD) {
      return false;
    }
    cleanUp();
    if (before == State.WAITING) {
      PendingDeletion.remove(session, key(), PendingDeletion.Doubt.NONE);
    }
    return true;
  }

  /** Releases it. Returns true if it was held; the caller then has to delete its key. */
  boolean release() {
    loss.forget();
    if (end() != State.HELD) {
      return false;
    }
    LossReason ofSession = session.sessionLease().loss().reason();
    if (ofSession != null) { // the session has not notified its dependents yet
      reportLoss(ofSession);
    }
    return !session.sessionLease().retainsKeys();
  }

  /** The delete after {@link #release} has removed {@code deleted} keys. */
  void onReleased(long deleted) {
    releaseTicket();
    if (deleted == 0) { // it was lost earlier, and nothing had checked
      reportLoss(session.lossReason().orElse(LossReason.DELETED));
    }
  }

  private void reportLoss(LossReason reason) {
    if (!isLossReported) {
      isLossReported = true;
      LostHolds.report(this, reason);
    }
  }

  void lose(LossReason reason) {
    State before = end();
    if (before == State.HELD) {
      if (reason == LossReason.DELETED) {
        releaseTicket(); // No release is in flight.
      }
      loss.lose(reason);
      reportLoss(reason);
      loss.report();
    } else if (!outcome.isDone()) {
      outcome.completeExceptionally(
          reason == LossReason.STORE_CLOSED
              ? new StoreClosedException()
              : new SessionLostException(reason, RecipeName.of(key())));
    }
    if (reason == LossReason.DELETED && before != State.ENDED) {
      session.sessionLease().renew(); // The whole lease may have ended, which a renewal detects.
    }
  }

  @Override
  public void onLeaseEnd(LossReason reason) {
    lose(reason);
  }

  /** Ends it, and returns the state before. */
  private State end() {
    State before = state.getAndSet(State.ENDED);
    cleanUp();
    return before;
  }

  private void cleanUp() {
    session.sessionLease().remove(this);
    WaitQueue joined = queue;
    if (joined != null) {
      joined.leave(this);
    }
  }
}
