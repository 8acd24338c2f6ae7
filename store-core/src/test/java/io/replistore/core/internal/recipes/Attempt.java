package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.ThrowableAssert;

/** Runs a blocking call on its own thread. */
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

  /** Starts {@code call}. */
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

  /** Whether the call is still blocked. */
  public boolean isWaiting() {
    return !result.isDone();
  }

  /** Waits until the thread blocks or the call has ended. */
  public void awaitWaiting() {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.WAITING || result.isDone());
  }

  /** The outcome of the call. */
  public CompletableFuture<T> result() {
    return result;
  }

  public void interrupt() {
    thread.interrupt();
  }

  /** Whether the interrupt flag was set when it ended. */
  public boolean wasInterrupted() {
    assertThat(result).isDone();
    return interruptedAtEnd;
  }

  /** Waits for the call and returns its result. */
  public T value() {
    awaitEnd();
    return result.join();
  }

  /** Waits for the call and returns its exception. */
  public Throwable failure() {
    awaitEnd();
    return ThrowableAssert.catchThrowable(() -> {
      try {
        result.join();
      } catch (CompletionException e) {
        throw e.getCause();
      }
    });
  }

  /** Unlike {@code join}, this lets a timeout of JUnit end the test. */
  private void awaitEnd() {
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new AssertionError("the call is still blocked", e);
    }
  }
}
