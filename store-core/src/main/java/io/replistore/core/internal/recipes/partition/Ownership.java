package io.replistore.core.internal.recipes.partition;

import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.RecipeEvents;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.LossSignal;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One partition, from its claim until its key is gone. Thread-safe.
 *
 * <pre>
 * CLAIMED -- onAssigned is called --&gt; HELD
 * CLAIMED -- revoke, lose --&gt; ENDED
 * HELD -- revoke --&gt; REVOKING -- the listener is done, or the timeout --&gt; ENDED
 * HELD, REVOKING -- lose --&gt; ENDED
 * </pre>
 */
final class Ownership implements HeldPartition {
  private static final Log log = Slf4jLog.of(Ownership.class);

  /** An {@code onAssigned} that lasts longer does the work itself; a connect gives up earlier. */
  private static final Duration START_MAX = Duration.ofMinutes(5);

  private enum State {
    CLAIMED,
    HELD,
    REVOKING,
    ENDED
  }

  private final Context context;
  private final BoundSession session;
  private final int number;
  private final Revision token;
  private final LossSignal loss;
  private final AtomicReference<State> state = new AtomicReference<>(State.CLAIMED);
  private volatile boolean isAssigned;
  private volatile boolean hasReturned;
  private volatile @Nullable Deadline start;
  private volatile @Nullable Throwable rejection;
  private volatile Ticker.@Nullable Timer timeout;

  /**
   * What all partitions of a participant share.
   *
   * @param wake makes the participant look for its next step
   */
  record Context(
      PartitionKeys keys, ListenerCalls calls, Duration handOverTimeout, Runnable wake) {}

  Ownership(Context context, BoundSession session, int number, Revision token) {
    this.context = context;
    this.session = session;
    this.number = number;
    this.token = token;
    loss = new LossSignal(session.context());
  }

  void assign() {
    context.calls().addAssignment(number, this::notifyAssigned);
  }

  /** Work that would be stopped at once is not started. */
  private void notifyAssigned(PartitionListener listener) {
    if (session.isAlive() && state.compareAndSet(State.CLAIMED, State.HELD)) {
      start = Deadline.after(START_MAX, session.context().ticker());
      isAssigned = true;
      try {
        listener.onAssigned(this);
      } catch (Throwable e) {
        isAssigned = false;
        rejection = e;
        end(LossReason.CLOSED);
        throw e;
      }
      hasReturned = true;
      context.wake().run();
    }
  }

  /**
   * Starts the hand-over. The timeout also covers a listener that is still blocked in an earlier
   * call. A partition whose assignment is still queued has nothing to hand over.
   */
  void revoke() {
    if (state.compareAndSet(State.CLAIMED, State.ENDED)) {
      context.wake().run();
    } else if (state.compareAndSet(State.HELD, State.REVOKING)) {
      timeout = session.context().ticker().schedule(context.handOverTimeout(), this::onTimeout);
      context.calls().add(number, this::notifyEnd);
    }
  }

  private void onTimeout() {
    if (!isEnded()) {
      log.warn(
          "a hand-over has timed out; releasing the partition group={} partition={} handOverTimeout={}",
          MessageText.quoted(name()),
          number,
          MessageText.duration(context.handOverTimeout()));
      end(LossReason.CLOSED);
    }
  }

  void lose(LossReason reason) {
    if (end(reason) == State.HELD) {
      context.calls().add(number, this::notifyEnd);
    }
  }

  private void notifyEnd(PartitionListener listener) {
    CompletionStage<?> done = CompletableFuture.completedFuture(null);
    try {
      if (isAssigned && isHeld()) {
        done = Objects.requireNonNull(listener.onRevoked(this), "the result of onRevoked");
      } else if (isAssigned) {
        listener.onLost(
            this,
            Optional.ofNullable(loss.reason()).or(session::lossReason).orElse(LossReason.CLOSED));
      }
    } finally {
      var _ =
          done.whenComplete((result, failure) -> {
            if (failure != null) {
              log.warn(
                  "a hand-over has failed; releasing the partition group={} partition={}",
                  MessageText.quoted(name()),
                  number,
                  failure);
            }
            end(session.lossReason().orElse(null));
          });
    }
  }

  /**
   * Returns the previous state. {@code reason} is null after a complete hand-over, which is no
   * loss.
   */
  private State end(@Nullable LossReason reason) {
    State before = Objects.requireNonNull(state.getAndSet(State.ENDED));
    if (before != State.ENDED) {
      Optional.ofNullable(timeout).ifPresent(Ticker.Timer::cancel);
      if (reason != null && loss.lose(reason)) {
        reportLoss(reason);
        loss.report();
      } else {
        loss.forget();
      }
      context.wake().run();
    }
    return before;
  }

  private void reportLoss(LossReason reason) {
    RecipeEvents events = session.context().events();
    events.reportLoss(
        RecipeEvent.PARTITION_LOST,
        reason,
        () ->
            log.warn(
                "lost a partition group={} partition={} token={} lease={} reason={}",
                MessageText.quoted(name()),
                number,
                token(),
                session.lease(),
                reason));
  }

  /** Whether the participant means to keep it. */
  boolean isWanted() {
    State now = state.get();
    return now == State.CLAIMED || now == State.HELD;
  }

  boolean isAssigned() {
    return isAssigned;
  }

  boolean isEnded() {
    return state.get() == State.ENDED;
  }

  /** Whether {@link PartitionListener#onAssigned} has returned normally, or keeps running. */
  boolean hasStarted() {
    Deadline due = start;
    return hasReturned || (isAssigned && due != null && due.isOver());
  }

  /** What {@link PartitionListener#onAssigned} has thrown, if anything. */
  @Nullable Throwable rejection() {
    return rejection;
  }

  /** Deletes its key, unless that belongs to the next owner by now. */
  Op release() {
    return Op.nested(TxnRequest.when(guard()).then(Op.delete(context.keys().ownerKey(number))));
  }

  @Override
  public String name() {
    return context.keys().name();
  }

  @Override
  public int number() {
    return number;
  }

  @Override
  public FencingToken token() {
    return new FencingToken(token.value());
  }

  @Override
  public Compare guard() {
    return session
        .store()
        .origin()
        .bind(Compare.createRevision(context.keys().ownerKey(number)).isEqualTo(token));
  }

  @Override
  public boolean isHeld() {
    return !isEnded() && session.isAlive();
  }

  @Override
  public Subscription onLost(LossListener listener) {
    return loss.add(listener);
  }

  @Override
  public String toString() {
    return "partition " + number + " of " + MessageText.line(name()) + " with token " + token;
  }
}
