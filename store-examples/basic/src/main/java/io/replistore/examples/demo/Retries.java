package io.replistore.examples.demo;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.function.Supplier;

/** Retries requests, within the timeout of all waits of the demo, which suits a busy machine. */
final class Retries {
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private Retries() {}

  /**
   * Retries {@code call} until it succeeds. Only for calls that are idempotent, since an attempt
   * that failed may have been applied.
   *
   * @throws StoreException the last failure, when the timeout expires
   */
  static <T> T untilResponse(Supplier<T> call) {
    long begin = System.nanoTime();
    while (true) {
      try {
        return call.get();
      } catch (UnavailableException | IndeterminateException e) {
        if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
          throw e;
        }
      }
    }
  }
}
