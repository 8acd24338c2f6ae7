package io.replistore.raft.internal.common.context;

import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Runs tasks later, on an {@code executor} whose threads may send messages. */
public record Retries(Ticker ticker, Executor executor) {
  private static final Duration SHORTEST = Duration.ofMillis(5);
  private static final Duration LONGEST = Duration.ofMillis(160);

  /** The maximum time that an abandoned request stays in memory. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** A new backoff for the attempts of a request to the leader. */
  public static Backoff backoff() {
    return new Backoff(SHORTEST, LONGEST);
  }

  /**
   * Starts {@code task} and passes its outcome to {@code end}, even if it throws instead of
   * returning a future, for example when briefly out of memory. A caller that makes one attempt at
   * a time would otherwise wait for this one forever.
   */
  public static <T> void begin(
      Supplier<CompletableFuture<T>> task, BiConsumer<? super T, ? super Throwable> end) {
    try {
      CompletableFuture<T> _ = task.get().whenComplete(end);
    } catch (RuntimeException | Error e) {
      end.accept(null, e);
    }
  }

  /** Runs {@code task} on the executor as soon as a thread is available; never after shutdown. */
  public void soon(Runnable task) {
    Tasks.executeOrRetry(executor, ticker, task, () -> {});
  }

  /**
   * Runs {@code task} when {@code event} completes, or after a while. The task must then check
   * whether the request is still wanted, and call this again.
   */
  public void when(CompletableFuture<?> event, Runnable task) {
    after(POLL_INTERVAL, event, task);
  }

  /**
   * Runs {@code task} once, after {@code delay} or when {@code event} is complete, which is
   * cancelled in the first case.
   */
  public void after(Duration delay, CompletableFuture<?> event, Runnable task) {
    Runnable once = Tasks.onlyOnce(() -> soon(task));
    CompletableFuture<Void> _ = event.thenRun(once);
    ticker.schedule(
        delay,
        () -> {
          event.cancel(false);
          once.run();
        });
  }
}
