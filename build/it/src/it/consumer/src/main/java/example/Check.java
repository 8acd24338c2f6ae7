package example;

import java.util.Optional;
import java.util.concurrent.Callable;

/** Assertions without a library. */
final class Check {
  private static final long WAIT_NANOS = 120_000_000_000L;

  private Check() {}

  static void that(boolean condition, String what) {
    if (!condition) {
      throw new IllegalStateException("check failed: " + what);
    }
  }

  static void same(Object actual, Object expected, String what) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException(what + ": expected " + expected + " but was " + actual);
    }
  }

  /** Waits until the condition holds. */
  static void eventually(Callable<Boolean> condition, String what) throws Exception {
    found(() -> condition.call() ? Optional.of(true) : Optional.empty(), what);
  }

  /** Waits until the value is present, and returns it. */
  static <T> T found(Callable<Optional<T>> look, String what) throws Exception {
    long end = System.nanoTime() + WAIT_NANOS;
    while (true) {
      Optional<T> found = look.call();
      if (found.isPresent()) {
        return found.get();
      }
      that(System.nanoTime() < end, what);
      Thread.sleep(5);
    }
  }
}
