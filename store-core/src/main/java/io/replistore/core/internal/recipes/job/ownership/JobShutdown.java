package io.replistore.core.internal.recipes.job.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The timeouts that elections and partition groups share. */
public final class JobShutdown {
  /** How long runs and listeners get to return by themselves. */
  public static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  /** How long an interrupted job gets to return before its hold is released anyway. */
  public static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(10);

  /** As long as closing a store waits for the revocation of its sessions. */
  public static final Duration RELEASE_WAIT = Duration.ofSeconds(2);

  private JobShutdown() {}

  /** Waits for {@code left}, and calls {@code otherwise} if it fails or times out. */
  public static void await(CompletableFuture<?> left, Duration timeout, Runnable otherwise) {
    try {
      left.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      otherwise.run();
    }
  }
}
