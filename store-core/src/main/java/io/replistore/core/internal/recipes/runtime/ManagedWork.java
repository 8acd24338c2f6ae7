package io.replistore.core.internal.recipes.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A worker or a job that runs only while the container that has created it runs. Outside of a
 * container, work starts at once. Thread-safe.
 */
public final class ManagedWork {
  private static final ThreadLocal<Predicate<ManagedWork>> CONTAINER = new ThreadLocal<>();

  private final Supplier<Subscription> start;

  /** Kept after a pause, which may not have waited, so that a later call can. */
  @GuardedBy("this")
  private Subscription latest = () -> {};

  @GuardedBy("this")
  private boolean isRunning;

  @GuardedBy("this")
  private boolean closed;

  private ManagedWork(Supplier<Subscription> start) {
    this.start = start;
  }

  /**
   * Offers the work that this thread creates to {@code container}. If that accepts it, it must call
   * {@link #resume} and {@link #pause}.
   *
   * @param container null for none
   * @return the previous container, to be restored
   */
  public static @Nullable Predicate<ManagedWork> offerTo(
      @Nullable Predicate<ManagedWork> container) {
    Predicate<ManagedWork> previous = CONTAINER.get();
    if (container == null) {
      CONTAINER.remove();
    } else {
      CONTAINER.set(container);
    }
    return previous;
  }

  /**
   * Calls {@code start} now, or whenever its container starts. Closing the result ends the work for
   * good.
   */
  public static Subscription start(Supplier<Subscription> start) {
    Predicate<ManagedWork> container = CONTAINER.get();
    ManagedWork work = new ManagedWork(start);
    return container != null && container.test(work) ? work::close : start.get();
  }

  public synchronized void resume() {
    if (!closed && !isRunning) {
      latest = start.get();
      isRunning = true;
    }
  }

  /** Blocks as closing the work does, also if another thread has begun that. */
  public void pause() {
    Subscription last;
    synchronized (this) {
      last = latest;
      isRunning = false;
    }
    last.close();
  }

  /** Whether the work has been ended for good. */
  public synchronized boolean isClosed() {
    return closed;
  }

  private void close() {
    synchronized (this) {
      closed = true;
    }
    pause();
  }
}
