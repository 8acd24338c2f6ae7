package io.replistore.core.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.api.internal.MessageText;
import io.replistore.core.recipes.request.LoggedFailure;
import io.replistore.core.threads.NeverBlocks;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of a worker's handler, and what follows from it for the claim. */
final class HandlerCall implements LossListener, NeverBlocks {
  /** How long an interrupted handler has to return. */
  static final Duration GRACE = Duration.ofSeconds(5);

  /** A manual clock can pass the timeout in no time, so a handler also gets this much real time. */
  private static final Duration REAL_TIME_MIN = Duration.ofSeconds(2);

  private static final Logger log = LoggerFactory.getLogger(HandlerCall.class);

  /** A chain of causes can have a cycle. */
  private static final int CAUSES_MAX = 20;

  private final QueueStorage storage;
  private final WorkerOptions options;
  private final StoreClaim claim;
  private final Owner owner;
  private final Deadline realTimeout;
  private final CountDownLatch returned = new CountDownLatch(1);
  private final Thread thread = Thread.currentThread();

  /** Why the handler was interrupted; null if it was not. */
  @GuardedBy("this")
  private @Nullable String interruption;

  /**
   * Whether the handler has returned or was abandoned. The thread is not interrupted after that.
   */
  @GuardedBy("this")
  private boolean isOver;

  private volatile boolean isClosing;
  private volatile Ticker.Timer grace = () -> {};

  /** The worker's side of a call. No method may block. */
  interface Owner {
    void onSuccess();

    /** Returns whether the failure is the worker's, so that it costs the item no delivery. */
    boolean onFailure(StoreClaim claim, Throwable cause);

    void onAbandoned();
  }

  /** A call on this thread. */
  HandlerCall(QueueStorage storage, WorkerOptions options, StoreClaim claim, Owner owner) {
    this.storage = storage;
    this.options = options;
    this.claim = claim;
    this.owner = owner;
    this.realTimeout =
        Deadline.inRealTime(Collections.min(List.of(options.itemTimeout(), REAL_TIME_MIN)));
  }

  /**
   * Calls {@code handler}, and then finishes or releases the claim. Returns false if the call was
   * abandoned meanwhile.
   */
  boolean run(QueueHandler handler) {
    Throwable failure = null;
    Ticker.Timer timeout = () -> {};
    try {
      timeout = storage.ticker().schedule(options.itemTimeout(), this::onTimeout);
      claim.onLost(this);
      handler.handle(claim);
    } catch (Throwable e) { // an Error of the application stops nothing
      failure = e;
    }
    boolean isAbandoned;
    String error;
    synchronized (this) {
      isAbandoned = isOver;
      isOver = true;
      error = interruption;
    }
    returned.countDown();
    Thread.interrupted();
    timeout.cancel();
    grace.cancel();
    if (isAbandoned) {
      return false;
    }
    if (error != null) {
      fail(error, error, failure);
    } else if (failure != null) {
      fail(withRootCause(failure), "the handler threw", failure);
    } else if (claim.finish()) {
      owner.onSuccess();
    }
    return true;
  }

  private static String withRootCause(Throwable failure) {
    Throwable root = failure;
    for (int depth = 0; depth < CAUSES_MAX && root.getCause() != null; depth++) {
      root = root.getCause();
    }
    String text = failure.toString();
    return text.contains(root.toString()) ? text : text + "; caused by " + root;
  }

  private void fail(String error, String logged, @Nullable Throwable cause) {
    release(error, cause, true);
    log.warn(
        "queue '{}': delivery {} of the item added at revision {} {}: {}",
        storage.printableName(),
        claim.deliveries(),
        claim.added().value(),
        isClosing ? "was interrupted, and does not count" : "failed",
        logged,
        cause == null ? null : LoggedFailure.of(cause));
  }

  private void release(String error, @Nullable Throwable cause, boolean waits) {
    if (isClosing) {
      claim.giveBack(waits); // An item that a deployment has interrupted is not at fault.
    } else if ((claim.isHeld() || claim.isReleased())
        && owner.onFailure(claim, cause == null ? new TimeoutException(error) : cause)) {
      claim.giveBack(waits);
    } else {
      claim.release(backoff(), error, waits);
    }
  }

  private Duration backoff() {
    double millis = options.backoffMin().toMillis() * Math.pow(2, claim.deliveries() - 1.0);
    return Backoff.jittered(
        Duration.ofMillis(Math.min((long) millis, options.backoffMax().toMillis())));
  }

  private void onTimeout() {
    try {
      // Only with a manual clock is any time left.
      if (returned.await(realTimeout.leftNanos(), TimeUnit.NANOSECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    interrupt(
        "the handler took longer than the itemTimeout of "
            + MessageText.duration(options.itemTimeout()));
  }

  @Override
  public void onLost(LossReason reason) {
    interrupt("the claim was lost: " + reason);
  }

  void onDrainTimeout() {
    isClosing = true;
    interrupt(
        "the worker was closed; drainTimeout: " + MessageText.duration(options.drainTimeout()));
  }

  private synchronized void interrupt(String why) {
    if (!isOver && interruption == null) {
      interruption = why;
      grace = storage.ticker().schedule(GRACE, this::abandon);
      thread.interrupt();
    }
  }

  /** Gives up on an interrupted handler that has not returned. Does not block. */
  void abandon() {
    String error;
    synchronized (this) {
      error = interruption;
      if (isOver || error == null) {
        return;
      }
      isOver = true;
    }
    grace.cancel();
    log.warn(
        "queue '{}': abandoned the handler of the item added at revision {}, which ignores its interrupt; thread: {}; {}",
        storage.printableName(),
        claim.added().value(),
        MessageText.line(thread.getName()),
        error);
    release(error, null, false);
    owner.onAbandoned();
  }
}
