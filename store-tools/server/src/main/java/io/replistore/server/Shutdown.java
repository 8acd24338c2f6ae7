package io.replistore.server;

import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.LoggedFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Ensures that the process exits when it cannot continue, and that a shutdown always completes, so
 * that its supervisor can restart it.
 */
final class Shutdown {
  /** The shutdown timeout. Kubernetes silently kills a process after 30 seconds. */
  static final Duration CLOSE_MAX = Duration.ofSeconds(25);

  private static final int FAILED = 1;

  /** As in etcd: a supervisor that restarts failed processes should not restart this one. */
  private static final int REMOVED = 0;

  private static final long POLL_SECONDS = 1;

  private final CountDownLatch begun = new CountDownLatch(1);

  private Shutdown() {}

  /**
   * Makes the process exit if a thread dies of OutOfMemoryError, because that thread's pending work
   * is unknown, and limits shutdown to {@code closeMax}.
   */
  static Shutdown watch(Duration closeMax) {
    Shutdown shutdown = new Shutdown();
    // Started now, because there may be no memory for a thread when it is needed.
    Thread limit = new Thread(() -> shutdown.limit(closeMax), "end");
    limit.setDaemon(true);
    limit.start();
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown.begun::countDown, "begin-end"));
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      if (failure instanceof OutOfMemoryError) {
        shutdown.fail("out of memory; increase the heap (-Xmx) and restart: " + failure);
      }
      System.err.print("Exception in thread \"" + thread.getName() + "\" ");
      LoggedFailure.of(failure).printStackTrace();
    });
    return shutdown;
  }

  /**
   * Blocks until shutdown. Exits as soon as the member has failed or was removed from the cluster.
   */
  void await(Supplier<Optional<StoreException>> failureOfMember, BooleanSupplier isRemoved)
      throws InterruptedException {
    while (!begun.await(POLL_SECONDS, TimeUnit.SECONDS)) {
      try {
        Optional<StoreException> failure = failureOfMember.get();
        if (failure.filter(MemberRemovedException.class::isInstance).isPresent()
            || isRemoved.getAsBoolean()) {
          end(
              REMOVED,
              "the member has been permanently removed from the cluster; delete its --data-dir"
                  + " before it joins again");
        } else if (failure.isPresent()) {
          fail("this member has stopped: " + StoreException.describe(failure.get()));
        }
      } catch (StoreClosedException e) {
        begun.await();
      }
    }
  }

  private void fail(String reason) {
    end(FAILED, reason);
  }

  private void end(int status, String reason) {
    report(reason);
    try {
      if (begun.getCount() > 0) {
        System.exit(status); // closes the store; does not return
      }
    } finally {
      // Shutdown is already in progress, and a shutdown thread may have died.
      Runtime.getRuntime().halt(status);
    }
  }

  private static void report(String reason) {
    try {
      System.err.println("error: " + reason);
    } catch (OutOfMemoryError e) {
      // The exit status has to suffice.
    }
  }

  private void limit(Duration closeMax) {
    try {
      begun.await();
      Thread.sleep(closeMax.toMillis());
      report("graceful shutdown timed out; exiting");
    } catch (InterruptedException e) {
      // Not expected; halt immediately.
    } finally {
      Runtime.getRuntime().halt(FAILED);
    }
  }
}
