package io.replistore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StartupGateTest {
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<String> passed = new ArrayList<>();

  @AfterEach
  void stopTimer() {
    timer.shutdownNow();
  }

  @Test
  void usersLoaded_callsPassInArrivalOrder() {
    CompletableFuture<String> known = new CompletableFuture<>();
    AtomicInteger loads = new AtomicInteger();
    StartupGate readiness =
        new StartupGate(
            () -> {
              loads.incrementAndGet();
              return known;
            },
            Duration.ofHours(1),
            timer);
    for (String request : List.of("watch", "put", "get")) {
      var _ =
          readiness
              .await()
              .thenAccept(turn -> {
                passed.add(request);
                if (request.equals("watch")) {
                  assertThat(readiness.isReached()).isFalse();
                  CompletableFuture<?> last =
                      readiness.await().thenAccept(done -> passed.add("late put"));
                  assertThat(last).isNotDone();
                }
              });
    }
    assertThat(passed).isEmpty();
    assertThat(loads).hasValue(1);

    known.complete("users");

    assertThat(passed).containsExactly("watch", "put", "get", "late put");
    assertThat(readiness.isReached()).isTrue();
    assertThat(readiness.await()).isCompletedWithValue(true);
  }

  @Test
  void usersNotLoadedInTime_eachCallFailsAtItsDeadline_andLoadingContinues() {
    List<Runnable> ends = new ArrayList<>();
    ScheduledExecutorService manual =
        new ScheduledThreadPoolExecutor(0) {
          @Override
          public ScheduledFuture<?> schedule(Runnable end, long delay, TimeUnit unit) {
            ends.add(end);
            return super.schedule(() -> {}, delay, unit);
          }
        };
    CompletableFuture<String> known = new CompletableFuture<>();
    AtomicInteger loads = new AtomicInteger();
    StartupGate readiness =
        new StartupGate(
            () -> {
              loads.incrementAndGet();
              return known;
            },
            Duration.ofHours(1),
            manual);

    CompletableFuture<Boolean> first = readiness.await();
    CompletableFuture<Boolean> late = readiness.await();
    ends.get(0).run();
    assertThat(first).isCompletedExceptionally();
    assertThat(late).isNotDone();
    ends.get(1).run();
    assertThat(late).isCompletedExceptionally();
    assertThat(readiness.isReached()).isFalse();

    CompletableFuture<Boolean> last = readiness.await();
    known.complete("users");
    assertThat(last).isCompletedWithValue(true);
    assertThat(loads).hasValue(1);
    manual.shutdownNow();
  }

  @Test
  void loadingFails_waitingCallsFail_andTheNextCallRetries() {
    AtomicInteger loads = new AtomicInteger();
    StartupGate readiness =
        new StartupGate(
            () -> {
              if (loads.incrementAndGet() == 1) {
                throw new OutOfMemoryError("no thread");
              }
              return CompletableFuture.completedFuture("users");
            },
            Duration.ofHours(1),
            timer);

    assertThat(readiness.await()).isCompletedExceptionally();
    assertThat(readiness.await()).isCompletedWithValue(true);
  }
}
