package io.replistore.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.ThrowableAssert;

/** A call that may wait, on a thread of its own. */
public final class Attempt<T> {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final CompletableFuture<T> result = new CompletableFuture<>();
  private final Thread thread;
  private volatile boolean interruptedAtEnd;

  private Attempt(Callable<T> call) {
    thread = new Thread(() -> run(call), "attempt");
    thread.setDaemon(true);
    thread.start();
  }

  /** Begins {@code call}. */
  public static <T> Attempt<T> of(Callable<T> call) {
    return new Attempt<>(call);
  }

  private void run(Callable<T> call) {
    T value;
    try {
      value = call.call();
    } catch (Throwable e) {
      interruptedAtEnd = Thread.currentThread().isInterrupted();
      result.completeExceptionally(e);
      return;
    }
    interruptedAtEnd = Thread.currentThread().isInterrupted();
    result.complete(value);
  }

  /** Whether it still waits. */
  public boolean isWaiting() {
    return !result.isDone();
  }

  /** Waits until its thread stands still, or the call has ended. */
  public void awaitWaiting() {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.WAITING || result.isDone());
  }

  /** The outcome, once there is one. */
  public CompletableFuture<T> result() {
    return result;
  }

  /** Interrupts it. */
  public void interrupt() {
    thread.interrupt();
  }

  /** Whether the interrupt flag was set when it ended. */
  public boolean wasInterrupted() {
    assertThat(result).isDone();
    return interruptedAtEnd;
  }

  /** What it gave, waiting for it. */
  public T value() {
    return result.join();
  }

  /** What it threw, waiting for it. */
  public Throwable failure() {
    return ThrowableAssert.catchThrowable(
        () -> {
          try {
            result.join();
          } catch (CompletionException e) {
            throw e.getCause();
          }
        });
  }
}
