package io.replistore.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class OpenLoopTest {
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private final AtomicInteger calls = new AtomicInteger();

  @Test
  void runUntil_oneCallStalls_countsTheStallForTheOperationsThatWereDue() throws Exception {
    Workload.AsyncOperation operation =
        () -> {
          int call = calls.incrementAndGet();
          long until = System.nanoTime() + (call == 1 ? 100_000_000 : 0);
          while (System.nanoTime() < until) {
            LockSupport.parkNanos(until - System.nanoTime());
          }
          if (call == 20) {
            end.complete(true);
          }
          return CompletableFuture.completedFuture(call);
        };
    OpenLoop.Result result = new OpenLoop(operation, 1_000).runUntil(end);

    assertThat(result.p50Millis()).isGreaterThan(40);
    assertThat(result.unsent()).isGreaterThanOrEqualTo(80);
    assertThat(OpenLoopTable.row(1_000, Target.LEADER, Target.ETCD, result))
        .contains("not sustained");
  }

  @Test
  void runUntil_operationsFail_countsErrorsAndNoThroughput() throws Exception {
    Workload.AsyncOperation operation =
        () -> {
          if (calls.incrementAndGet() == 5) {
            end.complete(true);
          }
          return CompletableFuture.failedFuture(new IllegalStateException());
        };
    OpenLoop.Result result = new OpenLoop(operation, 1_000).runUntil(end);

    assertThat(result.errors()).isEqualTo(5);
    assertThat(result.perSecond()).isZero();
  }

  @Test
  void runUntil_anEventDidNotTakePlace_throws() {
    end.completeExceptionally(new IllegalStateException("no Raft snapshot"));
    assertThatThrownBy(() -> new OpenLoop(() -> end, 1_000).runUntil(end))
        .hasRootCauseMessage("no Raft snapshot");
  }
}
