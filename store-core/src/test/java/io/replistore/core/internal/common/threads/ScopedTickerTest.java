package io.replistore.core.internal.common.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ScopedTickerTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @Test
  void close_dropsItsOwnTasks_andLeavesThoseOfOtherViews() {
    ManualTicker clock = new ManualTicker();
    ScopedTicker closed = new ScopedTicker(clock, () -> {});
    ScopedTicker open = new ScopedTicker(clock, () -> {});
    List<String> ran = new ArrayList<>();
    closed.schedule(SECOND, () -> ran.add("before close"));
    open.schedule(SECOND, () -> ran.add("other"));

    closed.close();
    closed.schedule(SECOND, () -> ran.add("after close"));
    clock.advance(SECOND);

    assertThat(ran).containsExactly("other");
  }

  @Test
  void close_taskIsRunning_waitsForIt() throws InterruptedException {
    CompletableFuture<Void> started = new CompletableFuture<>();
    CompletableFuture<Void> release = new CompletableFuture<>();
    try (SystemTicker clock = new SystemTicker("test")) {
      ScopedTicker ticker = new ScopedTicker(clock, () -> {});
      ticker.schedule(
          Duration.ZERO,
          () -> {
            started.complete(null);
            release.join();
          });
      started.join();

      Thread closing = new Thread(ticker::close);
      closing.start();
      try {
        await().until(() -> closing.getState() == Thread.State.WAITING);
      } finally {
        release.complete(null);
      }
      closing.join();
    }
  }

  @Test
  void epochMillis_always_isTheWallClockTime() {
    try (SystemTicker clock = new SystemTicker("test")) {
      assertThat(new ScopedTicker(clock, () -> {}).epochMillis())
          .isCloseTo(System.currentTimeMillis(), within(Duration.ofMinutes(1).toMillis()));
    }
  }
}
