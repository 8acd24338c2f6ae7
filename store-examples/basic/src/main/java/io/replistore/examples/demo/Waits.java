package io.replistore.examples.demo;

import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits for what the cluster does by itself. The leader can change at any moment, above all on a
 * busy machine, so the demo never assumes that an election or a promotion has already happened.
 */
final class Waits {
  /** The limit of each request and each wait; long enough for several failovers. */
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private Waits() {}

  /**
   * Calls {@code call} until its result meets {@code condition}, and returns that result. A call
   * that throws {@link UnavailableException} had no effect, so it is repeated too.
   */
  static <T> T until(String what, Supplier<T> call, Predicate<T> condition) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      Object last;
      try {
        T result = call.get();
        if (condition.test(result)) {
          return result;
        }
        last = result;
      } catch (UnavailableException e) {
        last = e;
      }
      NotSoException.unless(
          System.nanoTime() - deadline < 0,
          "waited " + TIMEOUT.toSeconds() + " s for " + what + "; the last result was " + last);
      pause();
    }
  }

  /** Repeats {@code call} for as long as it throws {@link UnavailableException}. */
  static void untilAccepted(String what, Runnable call) {
    var _ =
        until(
            what,
            () -> {
              call.run();
              return true;
            },
            accepted -> accepted);
  }

  private static void pause() {
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new NotSoException("interrupted");
    }
  }
}
