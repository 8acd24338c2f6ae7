package io.replistore.examples.demo;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.function.Supplier;

/** The timeout for every wait of the demo, generous enough for a busy machine. */
final class Patience {
  static final Duration MAX = Duration.ofSeconds(20);

  private Patience() {}

  /**
   * Retries {@code call} until it succeeds. Only for calls that are idempotent, since an attempt
   * that failed may have been applied.
   *
   * @throws StoreException the last failure, when the timeout expires
   */
  static <T> T untilAnswered(Supplier<T> call) {
    long begin = System.nanoTime();
    while (true) {
      try {
        return call.get();
      } catch (UnavailableException | IndeterminateException e) {
        if (System.nanoTime() - begin > MAX.toNanos()) {
          throw e;
        }
      }
    }
  }
}
