package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.StoreLimits;
import io.replistore.api.admin.Usage;
import io.replistore.api.error.OverloadedException;
import io.replistore.core.internal.engine.state.LocalState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EngineUsageTest {
  @Test
  void concurrentCalls_runOneAtATime_andTheExcessIsRejected() {
    CompletableFuture<Boolean> gate = new CompletableFuture<>();
    AtomicInteger running = new AtomicInteger();
    try (LocalState state =
        TestState.gatedBy(
            StoreLimits.DEFAULT,
            () -> {
              running.incrementAndGet();
              gate.join();
            })) {
      EngineUsage usage = new EngineUsage(state);
      List<CompletableFuture<Object>> calls =
          IntStream.rangeClosed(0, EngineUsage.CALLS_MAX)
              .mapToObj(i ->
                  CompletableFuture.<Object>supplyAsync(
                          () -> usage.usage(KeyRange.all(), 0), task -> new Thread(task).start())
                      .exceptionally(Throwable::getCause))
              .toList();
      try {
        await()
            .until(() -> running.get() == 1 && calls.stream().anyMatch(CompletableFuture::isDone));
      } finally {
        gate.complete(true);
      }
      assertThat(
              calls.stream()
                  .map(CompletableFuture::join)
                  .filter(result -> !(result instanceof Usage)))
          .singleElement()
          .isInstanceOf(OverloadedException.class);
      assertThat(usage.usage(KeyRange.all(), 0).isExact()).isTrue();
    }
  }
}
