package io.replistore.core.internal.common.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Closes something exactly once. Later calls also return only when the closing is complete, except
 * on a thread that the closing itself may be waiting for.
 */
public final class CloseOnce {
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private final Runnable action;
  private final BooleanSupplier isWaitedFor;

  /** The thread that runs the action, once begun. The action may call {@link #run} again. */
  private final AtomicReference<@Nullable Thread> closer = new AtomicReference<>();

  /**
   * Wraps a close action.
   *
   * @param action called once
   * @param isWaitedFor whether the calling thread is one that {@code action} may wait for
   */
  public CloseOnce(Runnable action, BooleanSupplier isWaitedFor) {
    this.action = action;
    this.isWaitedFor = isWaitedFor;
  }

  public boolean hasBegun() {
    return closer.get() != null;
  }

  /**
   * Closes, or waits until another thread has done so. An interrupt does not end the wait, and its
   * flag stays set.
   */
  public void run() {
    if (closer.compareAndSet(null, Thread.currentThread())) {
      try {
        action.run();
      } finally {
        done.complete(null);
      }
    } else if (closer.get() != Thread.currentThread() && !isWaitedFor.getAsBoolean()) {
      done.join();
    }
  }
}
