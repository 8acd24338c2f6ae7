package io.replistore.gateway.auth;

import io.replistore.gateway.translate.Refusal;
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
 * Holds requests back until something is known, and then lets them pass in the order in which they
 * came: a client that asks for a watch and writes at once must see what it wrote.
 */
final class Readiness {
  private final Supplier<? extends CompletableFuture<?>> known;
  private final Duration timeout;
  private final ScheduledExecutorService timer;

  // Both guarded by waiting.
  private final Queue<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
  private boolean isAsked;

  private volatile boolean isReached;

  /**
   * Makes it.
   *
   * @param known returns what completes when it is known; asked again only when that has failed, as
   *     it may keep each question until there is a leader
   * @param timeout how long each request waits
   * @param timer ends that
   */
  Readiness(
      Supplier<? extends CompletableFuture<?>> known,
      Duration timeout,
      ScheduledExecutorService timer) {
    this.known = known;
    this.timeout = timeout;
    this.timer = timer;
  }

  /** Whether nothing has to wait any more. */
  boolean isReached() {
    return isReached;
  }

  /** Completes when it is the turn of whoever asks, or fails if nobody leads in time. */
  CompletableFuture<Boolean> await() {
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    boolean isFirst;
    synchronized (waiting) {
      waiting.add(turn);
      isFirst = !isAsked;
      isAsked = true;
    }
    if (isFirst) {
      ask();
    }
    if (!turn.isDone()) {
      limit(turn, () -> giveUp(turn), timeout, timer);
    }
    return turn;
  }

  private void ask() {
    try {
      CompletableFuture<?> unused = known.get().whenComplete((done, failure) -> end(failure));
    } catch (RuntimeException | Error e) {
      refuse(e); // or nobody would ask again
    }
  }

  /** Runs {@code giveUp} unless {@code future} completes within {@code timeout}. */
  static void limit(
      CompletableFuture<?> future,
      Runnable giveUp,
      Duration timeout,
      ScheduledExecutorService timer) {
    // The thread by which futures end after a time themselves stays for ever, and keeps the classes
    // of the application that was the first to need it.
    try {
      Future<?> end = timer.schedule(giveUp, timeout.toMillis(), TimeUnit.MILLISECONDS);
      CompletableFuture<?> unused = future.whenComplete((done, failure) -> end.cancel(false));
    } catch (RejectedExecutionException e) {
      // The gateway is being closed, which ends all calls.
    }
  }

  private void giveUp(CompletableFuture<Boolean> turn) {
    turn.completeExceptionally(Refusal.NO_LEADER.exception());
    synchronized (waiting) {
      // Nobody leaves before those that came earlier.
      for (var first = waiting.peek(); first != null && first.isDone(); first = waiting.peek()) {
        waiting.remove();
      }
    }
  }

  private void end(@Nullable Throwable failure) {
    if (failure == null) {
      letPass();
    } else {
      refuse(failure);
    }
  }

  private void letPass() {
    for (CompletableFuture<Boolean> turn = next(); turn != null; turn = next()) {
      turn.complete(true);
    }
  }

  /** Who is next; if nobody is, those that come later need not wait. */
  private @Nullable CompletableFuture<Boolean> next() {
    synchronized (waiting) {
      CompletableFuture<Boolean> next = waiting.poll();
      if (next == null) {
        isAsked = false;
        isReached = true;
      }
      return next;
    }
  }

  /** Fails all that wait, but not who asks again as soon as it is told: that one asks anew. */
  private void refuse(Throwable failure) {
    List<CompletableFuture<Boolean>> refused;
    synchronized (waiting) {
      refused = List.copyOf(waiting);
      waiting.clear();
      isAsked = false;
    }
    refused.forEach(turn -> turn.completeExceptionally(failure));
  }
}
