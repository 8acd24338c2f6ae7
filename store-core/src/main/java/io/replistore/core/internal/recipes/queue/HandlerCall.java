package io.replistore.core.internal.recipes.queue;

import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.NeverBlocks;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.recipes.queue.WorkerPace.Failure;
import io.replistore.core.internal.recipes.runtime.InterruptibleCall;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One call of a worker's handler, and what follows from it for the claim. */
final class HandlerCall implements LossListener, NeverBlocks {
  /** How long an interrupted handler has to return. */
  static final Duration GRACE = Duration.ofSeconds(5);

  private static final Log log = Slf4jLog.of(HandlerCall.class);

  /** A chain of causes can have a cycle. */
  private static final int CAUSES_MAX = 20;

  private final QueueStorage storage;
  private final WorkerOptions options;
  private final StoreClaim claim;
  private final Owner owner;
  private final InterruptibleCall call;
  private volatile boolean isClosing;

  /** The worker's side of a call. No method may block. */
  interface Owner {
    void onSuccess(StoreClaim claim);

    /** Returns whether the delivery is forgiven. */
    boolean onFailure(StoreClaim claim, Failure failure, Throwable cause);

    void onAbandoned();
  }

  /** A call on this thread. */
  HandlerCall(QueueStorage storage, WorkerOptions options, StoreClaim claim, Owner owner) {
    this.storage = storage;
    this.options = options;
    this.claim = claim;
    this.owner = owner;
    String thread = Thread.currentThread().getName();
    this.call =
        new InterruptibleCall(
            storage.ticker()::schedule, GRACE, error -> onAbandoned(thread, error));
  }

  /**
   * Calls {@code handler}, and then finishes or releases the claim. Returns false if the call was
   * abandoned meanwhile.
   */
  boolean run(QueueHandler handler) {
    if (!call.begin()) {
      claim.giveBack();
      return true;
    }
    Throwable failure = null;
    Ticker.Timer timeout = () -> {};
    try {
      timeout = call.unlessEndedWithin(options.itemTimeout(), this::onTimeout);
      claim.onLost(this);
      ScopedValue.where(BacklogLimit.HANDLED, storage)
          .call(() -> {
            handler.handle(claim);
            return true;
          });
    } catch (Throwable e) { // an Error of the application stops nothing
      storage.sessions().registry().assertions().add(e);
      failure = e;
    }
    InterruptibleCall.End end = call.end();
    Thread.interrupted();
    timeout.cancel();
    if (end.wasAbandoned()) {
      return false;
    }
    String interruption = end.interruption();
    if (interruption != null) {
      release(interruption, new TimeoutException(interruption), true);
      logFailure(interruption, failure);
    } else if (failure != null) {
      release(withRootCause(failure), failure, true);
      logFailure("the handler threw", failure);
    } else if (claim.finish()) {
      owner.onSuccess(claim);
    }
    return true;
  }

  /** {@code failure} and its causes. */
  private static List<Throwable> chainOf(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(CAUSES_MAX + 1)
        .toList();
  }

  private static String withRootCause(Throwable failure) {
    List<Throwable> chain = chainOf(failure);
    Throwable root = chain.getLast();
    String text = failure.toString();
    return text.contains(root.toString()) ? text : text + "; caused by " + root;
  }

  private void logFailure(String reason, @Nullable Throwable cause) {
    log.warn(
        "queue '{}': delivery {} of the item added at revision {} {}: {}",
        storage.printableName(),
        claim.deliveries(),
        claim.added().value(),
        isClosing ? "was interrupted" : "failed",
        reason,
        cause);
  }

  private void release(String error, Throwable cause, boolean waits) {
    if (isClosing) {
      // An item that a deployment has interrupted is not at fault.
      claim.forgive(Duration.ZERO, error, waits);
      return;
    }
    Failure failure = meaningOf(cause);
    if ((claim.isHeld() || claim.isReleased()) && owner.onFailure(claim, failure, cause)) {
      // A peer that works may take the item at once, but in an outage it would probably fail too.
      claim.forgive(failure.isOutage() ? backoff() : Duration.ZERO, error, waits);
    } else {
      claim.release(backoff(), error, waits);
    }
  }

  private Failure meaningOf(Throwable cause) {
    // A queue at its sizeMax may be the handler's own, in which only dead letters make space.
    if (chainOf(cause).stream()
        .anyMatch(e ->
            e instanceof QueueFullException full && full.sizeMax() == QueueOptions.UNLIMITED)) {
      return Failure.BACKLOG;
    }
    try {
      return options
          .outage()
          .map(isOutage ->
              chainOf(cause).stream().anyMatch(isOutage) ? Failure.OUTAGE : Failure.ITEM)
          .orElse(Failure.UNKNOWN);
    } catch (Throwable e) {
      log.warn(
          "queue '{}': the worker's option outage threw, so the failure counts as an outage",
          storage.printableName(),
          e);
      return Failure.OUTAGE; // which can delay items, but loses none
    }
  }

  private Duration backoff() {
    double millis = options.backoffMin().toMillis() * Math.pow(2, claim.charged() - 1.0);
    return Backoff.jittered(
        Duration.ofMillis(Math.min((long) millis, options.backoffMax().toMillis())));
  }

  private void onTimeout() {
    call.evict(
        "the handler took longer than the itemTimeout of "
            + MessageText.duration(options.itemTimeout()));
  }

  @Override
  public void onLost(LossReason reason) {
    call.evict("the claim was lost: " + reason);
  }

  void onDrainTimeout() {
    isClosing = true;
    call.evict(
        "the worker was closed; drainTimeout: " + MessageText.duration(options.drainTimeout()));
  }

  /** Gives up on an interrupted handler that has not returned. Does not block. */
  void abandon() {
    call.abandon();
  }

  private void onAbandoned(String thread, String error) {
    log.warn(
        "queue '{}': abandoned the handler of the item added at revision {}, which ignores its interrupt; thread: {}; {}",
        storage.printableName(),
        claim.added().value(),
        MessageText.line(thread),
        error);
    release(error, new TimeoutException(error), false);
    owner.onAbandoned();
  }
}
