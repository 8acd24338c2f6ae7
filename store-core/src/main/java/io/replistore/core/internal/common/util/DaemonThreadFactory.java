package io.replistore.core.internal.common.util;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the daemon threads of pools and timers. They inherit nothing from the thread that happens
 * to start them: neither inheritable thread locals, such as the user of a request, nor the context
 * class loader. They use the loader of the thread that created the factory, through which
 * application code finds its classes. An {@link Error} that ends a thread stops the store that
 * created the factory; see {@link ThreadFailures}.
 */
public final class DaemonThreadFactory implements ThreadFactory {
  private final Supplier<String> names;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final ThreadFailures failures = ThreadFailures.current();
  private final FailedAssertions assertions = FailedAssertions.current();

  private DaemonThreadFactory(Supplier<String> names) {
    this.names = names;
  }

  /** For a single thread called {@code name}. */
  public static DaemonThreadFactory named(String name) {
    return new DaemonThreadFactory(() -> name);
  }

  public static DaemonThreadFactory numbered(String prefix) {
    AtomicInteger number = new AtomicInteger();
    return new DaemonThreadFactory(() -> prefix + number.incrementAndGet());
  }

  @Override
  public Thread newThread(Runnable work) {
    return new DaemonThread(work, this);
  }

  /** Whether the caller is a thread of this factory. */
  public boolean isInside() {
    return Thread.currentThread() instanceof DaemonThread thread && thread.factory == this;
  }

  /** A thread of a factory; extended by pools that keep state for each thread. */
  public static class DaemonThread extends Thread {
    private final DaemonThreadFactory factory;

    @SuppressWarnings("this-escape") // Escapes only to the JDK's own Thread methods.
    protected DaemonThread(Runnable work, DaemonThreadFactory factory) {
      super(null, work, factory.names.get(), 0, false);
      this.factory = factory;
      super.setDaemon(true);
      super.setContextClassLoader(factory.loader);
    }

    final ThreadFailures failures() {
      return factory.failures;
    }

    @Override
    public void run() {
      try {
        factory.assertions.run(() -> super.run());
      } catch (Error e) {
        factory.failures.report(e);
        throw e;
      }
    }
  }
}
