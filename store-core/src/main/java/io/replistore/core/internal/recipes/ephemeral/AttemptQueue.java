package io.replistore.core.internal.recipes.ephemeral;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.CoalescingTask;
import io.replistore.core.internal.common.util.Futures;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many ephemeral keys of a store are being written at a time; the others wait in FIFO
 * order. After a pause or a partition all of them need a new session at once. Sent together, most
 * of their requests would time out in a queue, be executed anyway, and be sent again.
 */
public final class AttemptQueue {
  private static final Log log = Slf4jLog.of(AttemptQueue.class);

  public static final int RUNNING_MAX = 256;

  private final CoalescingTask starter;

  // A key has at most one attempt, which bounds the queue.
  @GuardedBy("this")
  private final Queue<Supplier<CompletableFuture<Void>>> waiting = new ArrayDeque<>();

  @GuardedBy("this")
  private int running;

  /** A queue whose waiting attempts are started on {@code executor}. */
  public AttemptQueue(Executor executor) {
    this.starter = new CoalescingTask(executor, this::startWaiting);
  }

  /** Starts {@code attempt} now or when it is its turn. It runs until its future completes. */
  void submit(Supplier<CompletableFuture<Void>> attempt) {
    if (admit(attempt)) {
      start(attempt);
    }
  }

  private synchronized boolean admit(Supplier<CompletableFuture<Void>> attempt) {
    if (running == RUNNING_MAX || !waiting.isEmpty()) {
      waiting.add(attempt);
      return false;
    }
    running++;
    return true;
  }

  private void start(Supplier<CompletableFuture<Void>> attempt) {
    // Composed, so that even an Error completes the future and frees the slot.
    var _ =
        CompletableFuture.completedFuture(attempt)
            .thenCompose(Supplier::get)
            .whenComplete((done, failure) -> onFinished(failure));
  }

  private void onFinished(@Nullable Throwable failure) {
    if (release()) {
      starter.signal();
    }
    if (failure != null) {
      log.error("an attempt to put an ephemeral key failed unexpectedly", Futures.cause(failure));
    }
  }

  /** Frees a slot; true if an attempt waits for it. */
  private synchronized boolean release() {
    running--;
    return !waiting.isEmpty();
  }

  private void startWaiting() {
    for (var attempt = next(); attempt != null; attempt = next()) {
      start(attempt);
    }
  }

  private synchronized @Nullable Supplier<CompletableFuture<Void>> next() {
    if (running == RUNNING_MAX || waiting.isEmpty()) {
      return null;
    }
    running++;
    return waiting.remove();
  }
}
