package io.replistore.core.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.api.internal.MessageText;
import io.replistore.core.threads.NeverBlocks;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of a worker's handler, and what follows from it for the claim. */
final class HandlerCall implements LossListener, NeverBlocks {
  /** How long an interrupted handler has to return. */
  static final Duration GRACE = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(HandlerCall.class);

  /** A chain of causes can have a cycle. */
  private static final int CAUSES_MAX = 20;

  private final QueueStorage storage;
  private final WorkerOptions options;
  private final StoreClaim claim;
  private final Runnable onAbandoned;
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
  private volatile Ticker.@Nullable Timer grace;

  /** A call on this thread. {@code onAbandoned} must not block. */
  HandlerCall(QueueStorage storage, WorkerOptions options, StoreClaim claim, Runnable onAbandoned) {
    this.storage = storage;
    this.options = options;
    this.claim = claim;
    this.onAbandoned = onAbandoned;
  }

  /**
   * Calls {@code handler}, and then finishes or releases the claim. Returns false if the call was
   * abandoned meanwhile.
   */
  boolean run(QueueHandler handler) {
    Throwable failure = null;
    Ticker.Timer timeout = null;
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
    Thread.interrupted();
    cancel(timeout);
    cancel(grace);
    if (isAbandoned) {
      return false;
    }
    if (error != null) {
      fail(error, error, failure);
    } else if (failure != null) {
      fail(withRootCause(failure), "the handler threw", failure);
    } else {
      claim.finish();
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

  private static void cancel(Ticker.@Nullable Timer timer) {
    if (timer != null) {
      timer.cancel();
    }
  }

  private void fail(String error, String logged, @Nullable Throwable cause) {
    claim.release(backoff(), error);
    log.warn(
        "queue '{}': delivery {} of the item added at revision {} failed: {}",
        storage.printableName(),
        claim.deliveries(),
        claim.added().value(),
        logged,
        cause);
  }

  /** An item that a deployment has interrupted is not at fault. */
  private Duration backoff() {
    if (isClosing) {
      return Duration.ZERO;
    }
    double millis = options.backoffMin().toMillis() * Math.pow(2, claim.deliveries() - 1.0);
    return Backoff.jittered(
        Duration.ofMillis(Math.min((long) millis, options.backoffMax().toMillis())));
  }

  private void onTimeout() {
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
    cancel(grace);
    log.warn(
        "queue '{}': abandoned the handler of the item added at revision {}, which ignores its interrupt; thread: {}; {}",
        storage.printableName(),
        claim.added().value(),
        MessageText.line(thread.getName()),
        error);
    claim.releaseInBackground(backoff(), error);
    onAbandoned.run();
  }
}
