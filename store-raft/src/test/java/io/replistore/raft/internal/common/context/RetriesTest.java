package io.replistore.raft.internal.common.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetriesTest {
  private final ManualTicker ticker = new ManualTicker();
  private final AtomicInteger runs = new AtomicInteger();

  @Test
  void begin_failsOrThrows_isReportedOnce() {
    Error error = new InternalError("for a moment");
    List<Throwable> reported = new ArrayList<>();

    Retries.begin(
        () -> CompletableFuture.failedFuture(error), (done, failure) -> reported.add(failure));
    Retries.begin(
        () -> {
          throw error;
        },
        (done, failure) -> reported.add(failure));

    assertThat(reported).containsExactly(error, error);
  }

  @Test
  void after_eventPrecedesTheDelay_runsOnce() {
    CompletableFuture<Void> event = new CompletableFuture<>();
    new Retries(ticker, Runnable::run).after(Duration.ofSeconds(1), event, runs::incrementAndGet);
    assertThat(runs).hasValue(0);

    event.complete(null);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(runs).hasValue(1);
  }

  /** An executor that fails to create a thread on the first attempt. */
  private Retries starved() {
    AtomicInteger attempts = new AtomicInteger();
    return new Retries(
        ticker,
        task -> {
          if (attempts.incrementAndGet() == 1) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          task.run();
        });
  }

  @Test
  void soon_threadCreationFails_runsOnceAThreadIsAvailable() {
    starved().soon(runs::incrementAndGet);

    assertThat(runs).hasValue(0);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(runs).hasValue(1);
  }

  @Test
  void after_threadCreationFails_runsOnceAThreadIsAvailable() {
    Retries starved = starved();
    CompletableFuture<Void> event = new CompletableFuture<>();
    starved.after(Duration.ofMillis(5), event, runs::incrementAndGet);

    ticker.advance(Duration.ofMillis(5));
    assertThat(runs).hasValue(0);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(runs).hasValue(1);
    assertThat(event).isCancelled();
  }
}
