package io.replistore.shedlock;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries idempotent requests until they succeed or the store is closed. There is no deadline,
 * because a lease does not expire while the cluster has no quorum.
 */
final class Retries {
  private static final Logger log = LoggerFactory.getLogger(ReplistoreLockProvider.class);
  private static final long DELAY_MIN_MILLIS = 100;
  private static final long DELAY_MAX_MILLIS = 2_000;

  /** One thread, so retries add at most one request to an overloaded store; none while idle. */
  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1,
          task -> {
            Thread thread = new Thread(task, "replistore-shedlock-release");
            thread.setDaemon(true);
            return thread;
          });

  Retries() {
    executor.setKeepAliveTime(5, TimeUnit.SECONDS);
    executor.allowCoreThreadTimeOut(true);
  }

  /**
   * Makes the first attempt on this thread, even if it is interrupted. Never throws.
   *
   * @return completes after the last attempt
   */
  CompletableFuture<Void> now(String lock, Runnable release) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    boolean interrupted = Thread.interrupted();
    attempt(lock, release, DELAY_MIN_MILLIS, done);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return done;
  }

  /** Makes all attempts in the background. */
  void later(String lock, Runnable release) {
    executor.execute(() -> attempt(lock, release, DELAY_MIN_MILLIS, new CompletableFuture<>()));
  }

  private void attempt(String lock, Runnable release, long delay, CompletableFuture<Void> done) {
    try {
      release.run();
    } catch (UnavailableException | IndeterminateException e) {
      if (delay == DELAY_MIN_MILLIS) {
        log.info(
            "retrying a release in the background lock={} cause=\"{}\"",
            Log.escaped(lock, e.toString()));
      }
      long next = Math.min(2 * delay, DELAY_MAX_MILLIS);
      var _ =
          executor.schedule(() -> attempt(lock, release, next, done), delay, TimeUnit.MILLISECONDS);
      return;
    } catch (RuntimeException e) {
      log.warn(
          "release failed; the lock may be held until lockAtMostFor is over lock={}",
          Log.escaped(lock, e));
    }
    done.complete(null);
  }
}
