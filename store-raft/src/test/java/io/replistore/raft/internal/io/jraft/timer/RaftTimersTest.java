package io.replistore.raft.internal.io.jraft.timer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.internal.common.context.PauseGate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RaftTimersTest {
  private static final String PREFIX = "timers-test-";

  /** The clock of the timers, and when they last read it. */
  private final AtomicLong nanos = new AtomicLong();

  private final AtomicLong checkedAt = new AtomicLong();

  private long check() {
    checkedAt.set(System.nanoTime());
    return nanos.getAndAdd(TimeUnit.SECONDS.toNanos(1));
  }

  @Test
  void newTimeout_firesLate_waitsAgainSoThatPendingMessagesArrive() {
    try (RaftTimers timers =
        new RaftTimers(PREFIX, new PauseGate(), new NoHeartbeats(), this::check)) {
      CompletableFuture<Long> ranAt = new CompletableFuture<>();
      timers.newTimeout(timeout -> ranAt.complete(System.nanoTime()), 20, TimeUnit.MILLISECONDS);

      long waited = ranAt.join() - checkedAt.get();

      assertThat(waited).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  @Test
  void schedule_threadIsFirstNeededByARequest_inheritsNothingFromIt() {
    InheritableThreadLocal<String> user = new InheritableThreadLocal<>();
    user.set("ann");
    try (RaftTimers timers = new RaftTimers(PREFIX, new PauseGate(), new NoHeartbeats())) {
      CompletableFuture<Optional<String>> seen = new CompletableFuture<>();
      var _ =
          timers.schedule(
              () -> seen.complete(Optional.ofNullable(user.get())), 0, TimeUnit.MILLISECONDS);

      assertThat(seen.join()).isEmpty();
    }
  }

  /** On a busy machine, a member was rejected as damaged because it had started two elections. */
  @Test
  void use_timerIsDueBeforeTheNodeHasStarted_waitsForIt() throws InterruptedException {
    CountDownLatch ran = new CountDownLatch(1);
    try (RaftTimers timers = new RaftTimers(PREFIX, new PauseGate(), new NoHeartbeats())) {
      boolean ranBefore =
          timers.use(() -> {
            var _ = timers.schedule(ran::countDown, 0, TimeUnit.MILLISECONDS);
            await().until(() -> isTimerWaiting());
            return ran.getCount() == 0;
          });

      assertThat(ranBefore).isFalse();
      ran.await();
    }
  }

  /** Whether the timer waits for its node, or for the next task if it has run the first. */
  private static boolean isTimerWaiting() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals(PREFIX + "raft-timer"))
        .anyMatch(thread -> thread.getState() == Thread.State.WAITING);
  }
}
