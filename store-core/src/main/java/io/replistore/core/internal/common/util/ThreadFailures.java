package io.replistore.core.internal.common.util;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops a store when an {@link Error} ends one of its tasks or threads. The lost work may be the
 * next run of a timer or the only wake-up of a queue, so the store cannot be trusted to continue.
 *
 * <p>Recording the error allocates nothing, and callers read it themselves through {@link #first}.
 * Liveness therefore depends neither on free memory at the time nor on any thread.
 *
 * <p>A {@link DaemonThreadFactory} belongs to the store that is {@link #current} when it is
 * created, so no pool has to be registered.
 */
public final class ThreadFailures implements AutoCloseable {
  private static final ScopedValue<ThreadFailures> OPENING = ScopedValue.newInstance();
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * Stopping waits for this much heap: a class that fails to initialize is permanently unusable.
   */
  private static final int HEADROOM_BYTES = 256 << 10;

  /** For threads that belong to no store. */
  private static final ThreadFailures NONE = new ThreadFailures();

  static {
    NONE.close();
    LockSupport.parkNanos(0); // Resolving a class on first use needs memory.
  }

  private volatile @Nullable Throwable first;
  private volatile @Nullable Consumer<Throwable> stop;
  private volatile boolean closed;

  @GuardedBy("this")
  private boolean isStopping;

  @SuppressWarnings("UnusedVariable") // Keeps the JIT compiler from removing the allocation.
  private volatile byte @Nullable [] headroom;

  /** Those of the store that this thread is opening, or else of the store that owns the thread. */
  public static ThreadFailures current() {
    return OPENING.orElse(ofThread());
  }

  /** Those of the store that owns this thread. Allocates nothing. */
  public static ThreadFailures ofThread() {
    return Thread.currentThread() instanceof DaemonThreadFactory.DaemonThread thread
        ? thread.failures()
        : NONE;
  }

  /** Calls {@code open}, which opens a store, while this instance is {@link #current}. */
  public <T> T whileOpening(Supplier<T> open) {
    return ScopedValue.where(OPENING, this)
        .call(() -> FailedAssertions.current().whileOpening(open));
  }

  /** Sets how to stop the store. It is called again if it runs out of memory. */
  public void stopBy(Consumer<Throwable> action) {
    stop = action;
    stopOnce();
  }

  /** Makes the store fail liveness. Neither blocks nor allocates; {@link #report} must follow. */
  public synchronized void record(Throwable error) {
    if (first == null && !closed) {
      first = error;
    }
  }

  /** Records {@code error} and stops the store. The first caller waits for the memory to do so. */
  public void report(Throwable error) {
    record(error);
    stopOnce();
  }

  /** Wraps {@code task} for an executor that would swallow its errors. */
  public Runnable guard(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (Error e) {
        report(e);
        throw e;
      }
    };
  }

  /** The recorded error; null if there is none. */
  public @Nullable Throwable first() {
    return first;
  }

  private void stopOnce() {
    Throwable error = first;
    Consumer<Throwable> action = stop;
    if (error == null || action == null || !beginStopping()) {
      return;
    }
    while (!closed) {
      try {
        headroom = new byte[HEADROOM_BYTES];
        headroom = null;
        action.accept(error);
        return;
      } catch (OutOfMemoryError | InternalError e) {
        // The JDK wraps an OutOfMemoryError that occurs while it links a lambda.
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private synchronized boolean beginStopping() {
    boolean isFirst = !isStopping;
    isStopping = true;
    return isFirst;
  }

  /** Ignores later errors, and ends the wait for memory, because the store is being closed. */
  @Override
  public void close() {
    closed = true;
    stop = null;
  }
}
