package io.replistore.core.internal.common.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StoreThreadsTest {
  private final StoreThreads threads = new StoreThreads("test-", 1, () -> {});

  /** As when a listener closes the store. */
  @Test
  void close_fromOneOfItsThreads_doesNotWaitForItself() throws Exception {
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

    threads
        .dispatch()
        .execute(() -> {
          threads.close();
          interrupted.complete(Thread.currentThread().isInterrupted());
        });

    assertThat(interrupted.get()).isFalse();
    assertThat(threads.dispatch().awaitTermination(2, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void newTicker_always_sharesTheClockThread() {
    CompletableFuture<Thread> own = new CompletableFuture<>();
    CompletableFuture<Thread> scoped = new CompletableFuture<>();
    try (threads) {
      threads.ticker().schedule(Duration.ZERO, () -> own.complete(Thread.currentThread()));
      threads.newTicker().schedule(Duration.ZERO, () -> scoped.complete(Thread.currentThread()));

      assertThat(scoped.join()).isSameAs(own.join());
    }
  }
}
