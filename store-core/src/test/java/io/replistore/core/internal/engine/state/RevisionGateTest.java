package io.replistore.core.internal.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.DeadlineExceededException;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RevisionGateTest {
  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofSeconds(2);

  private final ManualTicker ticker = new ManualTicker();
  private final RevisionGate gate = new RevisionGate(1, ticker, 10);

  @Test
  void waiters_forOneRevision_timeOutIndependently() {
    List<CompletableFuture<Void>> shortly = new ArrayList<>();
    List<CompletableFuture<Void>> longer = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      shortly.add(gate.await(2, SHORT));
      longer.add(gate.await(2, LONG));
    }
    ticker.advance(SHORT);
    assertThat(shortly)
        .allSatisfy(over ->
            assertThatThrownBy(over::join).hasCauseInstanceOf(DeadlineExceededException.class));
    assertThat(longer).noneMatch(CompletableFuture::isDone);

    gate.reached(2);
    assertThat(longer).allMatch(passed -> passed.isDone() && !passed.isCompletedExceptionally());
  }

  @Test
  void reached_releasesWaitersUpToThatRevision() {
    CompletableFuture<Void> five = gate.await(5, LONG);
    CompletableFuture<Void> three = gate.await(3, LONG);
    CompletableFuture<Void> four = gate.await(4, LONG);
    gate.reached(4);
    assertThat(three).isCompleted();
    assertThat(four).isCompleted();
    assertThat(five).isNotDone();
  }
}
