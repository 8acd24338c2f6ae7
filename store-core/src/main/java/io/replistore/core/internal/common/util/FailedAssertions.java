package io.replistore.core.internal.common.util;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first assertion that has failed in a listener or handler of a store, until a test asks
 * for it. The store itself only logs such a failure, which would leave the test green.
 *
 * <p>A store takes the {@link #current} instance when it opens, and binds it on its threads.
 */
public final class FailedAssertions {
  private static final ScopedValue<FailedAssertions> CURRENT = ScopedValue.newInstance();

  private final AtomicReference<@Nullable AssertionError> first = new AtomicReference<>();

  /** The instance that is bound on this thread, or else a new one. */
  public static FailedAssertions current() {
    return CURRENT.isBound() ? CURRENT.get() : new FailedAssertions();
  }

  /** Calls {@code open} while this instance is {@link #current}. */
  public <T> T whileOpening(Supplier<T> open) {
    return ScopedValue.where(CURRENT, this).call(open::get);
  }

  /** Runs {@code task} while this instance is {@link #current}. */
  public void run(Runnable task) {
    ScopedValue.where(CURRENT, this).run(task);
  }

  /** Ignores {@code failure} unless it is the first failed assertion. */
  public void add(Throwable failure) {
    if (failure instanceof AssertionError failed) {
      first.compareAndSet(null, failed);
    }
  }

  /** Throws the first failed assertion, if there is one, and forgets it. */
  public void throwFirst() {
    AssertionError failed = first.getAndSet(null);
    if (failed != null) {
      throw failed;
    }
  }
}
