package io.replistore.server;

import io.replistore.api.error.MemoryExhaustedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** A process that fails in the way that its first argument names. */
final class EndingProgram {
  private EndingProgram() {}

  public static void main(String[] arguments) throws InterruptedException {
    switch (arguments[0]) {
      case "thread-without-memory" -> {
        Shutdown shutdown = Shutdown.watch(Shutdown.CLOSE_MAX);
        new Thread(
                () -> {
                  throw new OutOfMemoryError("Java heap space");
                })
            .start();
        shutdown.await(Optional::empty, () -> false);
      }
      case "member-without-memory" ->
          Shutdown.watch(Shutdown.CLOSE_MAX)
              .await(
                  () -> Optional.of(new MemoryExhaustedException("a change", null)), () -> false);
      case "does-not-close" -> {
        Shutdown.watch(Duration.ofMillis(100));
        Runtime.getRuntime().addShutdownHook(new Thread(EndingProgram::waitForever));
        Signals.exitGracefully();
        System.out.println("ready");
        waitForever();
      }
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  private static void waitForever() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
