package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.kv.PutResult;
import io.replistore.client.internal.SimulatedServers.Condition;
import io.replistore.gateway.shaded.grpc.Status;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries of writes whose response is lost, in simulated time. */
class SimulatedRetriesTest extends SimulatedClientFixture {
  /** A put that is applied, and whose endpoint fails before it responds. */
  private CompletableFuture<PutResult> putWithoutResponse(Condition fault) {
    CompletableFuture<PutResult> write = put("k");
    while (!servers.history.contains("k")) {
      loop.advance(Duration.ofNanos(1_000));
    }
    current().set(fault);
    return write;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void gatewaysFailOneAtATime_everyWriteSucceedsExactlyOnce(int seed) {
    setHistories(5, 5, 5);
    start(seed);
    loop.advance(Duration.ofSeconds(1));
    Map<String, CompletableFuture<PutResult>> writes = new HashMap<>();
    for (int fault = 0; fault < 10; fault++) {
      for (int i = 0; i < 20; i++) {
        writes.put(fault + "/" + i, put(fault + "/" + i));
        loop.advance(Duration.ofNanos(random.nextInt(500_000)));
      }
      current().set(Condition.values()[1 + random.nextInt(3)]);
      loop.advance(Duration.ofMillis(random.nextInt(8_000)));
      setAll(Condition.UP);
      loop.advance(TIMEOUT);
    }

    assertThat(servers.history).containsOnlyOnceElementsOf(writes.keySet());
    writes.forEach((key, write) ->
        assertThat(write)
            .isCompletedWithValueMatching(
                put -> put.revision().value() == servers.history.indexOf(key)));
    assertThat(position.epoch()).as("a retry's old revision is no rollback").isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no leader",
        "too many requests",
        "permission denied",
        "database space exceeded",
        "request is too large"
      })
  void retryIsRejected_theOutcomeStaysUnknown(String text) {
    setHistories(5, 5, 5);
    start(1);
    CompletableFuture<PutResult> write = putWithoutResponse(Condition.DOWN);
    servers.members.forEach(
        member -> member.rejection = Status.UNKNOWN.withDescription("etcdserver: " + text));
    loop.advance(TIMEOUT);

    assertThatThrownBy(() -> write.getNow(null)).hasCauseInstanceOf(IndeterminateException.class);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 6})
  void downgradeOrRestoreBetweenAttempts_theWriteIsNotRepeated(long history) {
    setHistories(5, 5, 5);
    start(1);
    CompletableFuture<PutResult> write = putWithoutResponse(Condition.DOWN);
    setHistories(history, history, history);
    loop.advance(TIMEOUT);

    assertThatThrownBy(() -> write.getNow(null)).hasCauseInstanceOf(IndeterminateException.class);
    assertThat(servers.history).containsOnlyOnce("k");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneOtherGatewayIsUpgraded_theRetryFindsIt(int seed) {
    setHistories(5, 5, 5);
    start(seed);
    loop.advance(Duration.ofSeconds(1));
    servers.members.get(current().id % 3).historyId = 0;
    CompletableFuture<PutResult> write = putWithoutResponse(Condition.PAUSED);
    loop.advance(TIMEOUT);

    assertThat(write).isCompleted();
    assertThat(servers.history).containsOnlyOnce("k");
  }

  @Test
  void rollingUpgradeAndRollback_failNoWrite_andAreNoNewHistory() {
    start(1);
    for (int step = 0; step < 6; step++) {
      servers.members.get(step % 3).historyId = step < 3 ? 5 : 0;
      CompletableFuture<PutResult> write = put("w" + step);
      loop.advance(Duration.ofSeconds(20));

      assertThat(write).isCompleted();
      assertThat(router.endpoints()).allMatch(endpoint -> endpoint.failure() == null);
    }
    assertThat(position.epoch()).isZero();
  }
}
