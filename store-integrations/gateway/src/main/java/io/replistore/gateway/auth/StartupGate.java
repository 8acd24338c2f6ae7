package io.replistore.gateway.auth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.gateway.translate.EtcdStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds requests back until initialization completes, then releases them in arrival order: a client
 * that creates a watch and immediately writes must see its own write.
 */
final class StartupGate {
  private final Supplier<? extends CompletableFuture<?>> known;
  private final Duration timeout;
  private final ScheduledExecutorService timer;

  @GuardedBy("waiting")
  private final Queue<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();

  @GuardedBy("waiting")
  private boolean isRequested;

  private volatile boolean isReached;

  /**
   * Holds requests back until the future from {@code known} completes.
   *
   * @param known returns a future of the initialization; called again only after that has failed,
   *     because each call may be retained until there is a leader
   * @param timeout how long each request waits
   * @param timer enforces the timeout
   */
  StartupGate(
      Supplier<? extends CompletableFuture<?>> known,
      Duration timeout,
      ScheduledExecutorService timer) {
    this.known = known;
    this.timeout = timeout;
    this.timer = timer;
  }

  /** Whether requests no longer have to wait. */
  boolean isReached() {
    return isReached;
  }

  /** Completes on the caller's turn, or fails if there is no leader before the timeout. */
  CompletableFuture<Boolean> await() {
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    boolean isFirst;
    synchronized (waiting) {
      waiting.add(turn);
      isFirst = !isRequested;
      isRequested = true;
    }
    if (isFirst) {
      query();
    }
    if (!turn.isDone()) {
      limit(turn, () -> abandon(turn), timeout, timer);
    }
    return turn;
  }

  private void query() {
    try {
      var _ = known.get().whenComplete((done, failure) -> end(failure));
    } catch (RuntimeException | Error e) {
      reject(e); // otherwise it would never be retried
    }
  }

  /** Runs {@code abandon} unless {@code future} completes within {@code timeout}. */
  static void limit(
      CompletableFuture<?> future,
      Runnable abandon,
      Duration timeout,
      ScheduledExecutorService timer) {
    // CompletableFuture's own timeout thread never exits, and pins the classes of the first
    // application that used it.
    try {
      Future<?> end = timer.schedule(abandon, timeout.toMillis(), TimeUnit.MILLISECONDS);
      var _ = future.whenComplete((done, failure) -> end.cancel(false));
    } catch (RejectedExecutionException e) {
      // The gateway is being closed, which ends all calls.
    }
  }

  private void abandon(CompletableFuture<Boolean> turn) {
    turn.completeExceptionally(EtcdStatus.NO_LEADER.exception());
    synchronized (waiting) {
      // Waiters are released in order.
      for (var first = waiting.peek(); first != null && first.isDone(); first = waiting.peek()) {
        waiting.remove();
      }
    }
  }

  private void end(@Nullable Throwable failure) {
    if (failure == null) {
      releaseWaiters();
    } else {
      reject(failure);
    }
  }

  private void releaseWaiters() {
    for (CompletableFuture<Boolean> turn = next(); turn != null; turn = next()) {
      turn.complete(true);
    }
  }

  /** The next waiter; if there is none, later requests need not wait. */
  private @Nullable CompletableFuture<Boolean> next() {
    synchronized (waiting) {
      CompletableFuture<Boolean> next = waiting.poll();
      if (next == null) {
        isRequested = false;
        isReached = true;
      }
      return next;
    }
  }

  /** Fails all waiters. One that retries from its failure callback starts a new attempt instead. */
  private void reject(Throwable failure) {
    List<CompletableFuture<Boolean>> rejected;
    synchronized (waiting) {
      rejected = List.copyOf(waiting);
      waiting.clear();
      isRequested = false;
    }
    rejected.forEach(turn -> turn.completeExceptionally(failure));
  }
}
