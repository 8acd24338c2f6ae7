package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.internal.common.threads.ScopedTicker;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.jraft.timer.NoHeartbeats;
import io.replistore.raft.internal.io.jraft.timer.RaftTimers;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pause gate and the timers that it controls. */
class PauseGateTest {
  private final PauseGate gate = new PauseGate();
  private final CountDownLatch passed = new CountDownLatch(1);

  private Thread passer() {
    Thread thread =
        new Thread(() -> {
          gate.pass();
          passed.countDown();
        });
    thread.start();
    return thread;
  }

  private static void awaitWaiting(Thread thread) {
    await().until(() -> thread.getState() == Thread.State.WAITING);
  }

  private static void awaitAtTheGate(String threadName) {
    await()
        .until(() ->
            Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().equals(threadName))
                .flatMap(thread -> Stream.of(thread.getValue()))
                .anyMatch(frame -> frame.getClassName().equals(PauseGate.class.getName())));
  }

  @Test
  void pass_open_returns() {
    gate.pass();
    assertThat(gate.isShut()).isFalse();
  }

  @Test
  void pass_closed_waitsUntilItOpens() throws InterruptedException {
    gate.shut();
    gate.shut();
    Thread thread = passer();
    awaitWaiting(thread);

    gate.open();

    passed.await();
    assertThat(gate.isShut()).isFalse();
  }

  @Test
  void pass_closedAndInterrupted_keepsWaitingAndKeepsTheFlag() throws InterruptedException {
    gate.shut();
    Thread thread = passer();
    thread.interrupt();
    await().until(() -> !thread.isInterrupted());
    awaitWaiting(thread);
    assertThat(passed.getCount()).isEqualTo(1);

    gate.open();
    passed.await();
  }

  @Test
  void end_closed_opensPermanently() throws InterruptedException {
    gate.shut();
    passer();

    gate.end();
    gate.shut();

    passed.await();
    gate.pass();
    assertThat(gate.isEnded()).isTrue();
  }

  @Test
  void timers_gateIsClosed_fireWhenItOpens() throws InterruptedException {
    try (RaftTimers timers = new RaftTimers("timer-test-", gate, new NoHeartbeats())) {
      gate.shut();
      CountDownLatch acted = new CountDownLatch(2);
      timers.newTimeout(timeout -> acted.countDown(), 1, TimeUnit.MILLISECONDS);
      timers.schedule(acted::countDown, 1, TimeUnit.MILLISECONDS);
      awaitAtTheGate("timer-test-raft-timer");
      assertThat(acted.getCount()).isEqualTo(2);

      gate.open();
      acted.await();
    }
  }

  @Test
  void timers_cancelledOrClosed_doNotFire() {
    CountDownLatch acted = new CountDownLatch(1);
    try (RaftTimers timers = new RaftTimers("timer-test-", gate, new NoHeartbeats())) {
      assertThat(timers.newTimeout(timeout -> acted.countDown(), 1, TimeUnit.HOURS).cancel())
          .isTrue();
      timers.newTimeout(timeout -> acted.countDown(), 1, TimeUnit.HOURS);
      timers.scheduleAtFixedRate(acted::countDown, 1, 1, TimeUnit.HOURS);
    }
    assertThat(acted.getCount()).isEqualTo(1);
  }

  @Test
  void ticker_gateIsClosed_timeAdvancesButTasksWait() throws InterruptedException {
    try (SystemTicker clock = new SystemTicker("ticker-test");
        ScopedTicker ticker = new ScopedTicker(clock, gate::pass)) {
      gate.shut();
      CountDownLatch acted = new CountDownLatch(1);
      long before = ticker.nanos();
      ticker.schedule(Duration.ZERO, acted::countDown);
      awaitAtTheGate("ticker-test");
      assertThat(ticker.nanos()).isGreaterThan(before);
      assertThat(acted.getCount()).isEqualTo(1);

      gate.open();
      acted.await();
    }
  }
}
