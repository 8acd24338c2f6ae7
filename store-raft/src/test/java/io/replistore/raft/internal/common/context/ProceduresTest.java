package io.replistore.raft.internal.common.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.IndeterminateException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ProceduresTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ManualTicker ticker = new ManualTicker();
  @RegisterExtension final FakeProcedures thread = new FakeProcedures(ticker);
  private final Procedures procedures = thread.get();
  private final CompletableFuture<String> event = new CompletableFuture<>();

  private CompletableFuture<String> serveWaiting() {
    CompletableFuture<String> response = procedures.serve(TIMEOUT, _ -> procedures.await(event));
    thread.run();
    return response;
  }

  private void assertFails(CompletableFuture<?> response, Class<? extends Throwable> type) {
    thread.run();
    assertThat(response).failsWithin(Duration.ZERO).withThrowableThat().withCauseInstanceOf(type);
  }

  @Test
  void serve_noThreadIsFree_countsTheDeadlineFromTheArrival() {
    var _ = serveWaiting();
    CompletableFuture<Duration> left = procedures.serve(TIMEOUT, Deadline::left);
    CompletableFuture<Duration> expired = procedures.serve(Duration.ofSeconds(1), Deadline::left);

    ticker.advance(Duration.ofSeconds(2));
    event.complete("");

    assertFails(expired, NotLeaderSignal.class);
    assertThat(left).isCompletedWithValue(Duration.ofSeconds(3));
  }

  @Test
  void serve_queueIsFull_letsTheSenderRetry() {
    Procedures full =
        new Procedures(
            _ -> {
              throw new RejectedExecutionException();
            },
            ticker,
            thread.gate);

    assertFails(full.serve(TIMEOUT, Deadline::left), NotLeaderSignal.class);
  }

  @Test
  void close_endsRunningAndQueuedRequests() {
    CompletableFuture<String> running = serveWaiting();
    CompletableFuture<String> queued = serveWaiting();

    procedures.close();

    assertFails(running, IndeterminateException.class);
    assertFails(queued, NotLeaderSignal.class);
  }

  @Test
  void await_withDeadline_endsByTheMembersClock() {
    CompletableFuture<Boolean> hasHappened =
        procedures.serve(TIMEOUT, deadline -> procedures.await(event, deadline));

    thread.advance(TIMEOUT.minusMillis(10));
    assertThat(hasHappened).isNotDone();
    thread.advance(Duration.ofMillis(10));
    assertThat(hasHappened).isCompletedWithValue(false);
  }

  @Test
  void await_memberIsPaused_continuesWhenItResumes() {
    Thread worker = procedures.serve(TIMEOUT, _ -> Thread.currentThread()).join();
    CompletableFuture<String> response = serveWaiting();

    thread.gate.shut();
    event.complete("done");
    await().until(() -> isAtGate(worker));
    assertThat(response).isNotDone();

    thread.gate.open();
    assertThat(response.join()).isEqualTo("done");
  }

  private static boolean isAtGate(Thread worker) {
    return Arrays.stream(worker.getStackTrace())
        .anyMatch(frame -> frame.getClassName().equals(PauseGate.class.getName()));
  }
}
