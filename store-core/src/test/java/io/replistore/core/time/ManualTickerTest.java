package io.replistore.core.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ManualTickerTest {
  private final ManualTicker ticker = new ManualTicker();
  private final List<String> ran = new ArrayList<>();

  @Test
  void advance_severalTasks_runInOrderAtTheirOwnTimes() {
    schedule(20, "b");
    schedule(10, "a");
    schedule(20, "c");
    schedule(31, "late");

    ticker.advance(Duration.ofNanos(30));

    assertThat(ran).containsExactly("a@10", "b@20", "c@20");
    assertThat(ticker.nanos()).isEqualTo(30);
  }

  @Test
  void advance_toTheNanosecondBefore_runsNothing() {
    schedule(10, "a");
    ticker.advance(Duration.ofNanos(9));
    assertThat(ran).isEmpty();
    ticker.advance(Duration.ofNanos(1));
    assertThat(ran).containsExactly("a@10");
  }

  @Test
  void advance_taskSchedulesTask_runsItToo() {
    ticker.schedule(Duration.ofNanos(5), () -> schedule(5, "second"));
    ticker.advance(Duration.ofNanos(10));
    assertThat(ran).containsExactly("second@10");
  }

  @Test
  void schedule_noDelay_runsWithTheNextAdvanceOnly() {
    schedule(0, "now");
    schedule(-7, "before");
    assertThat(ran).isEmpty();
    ticker.advance(Duration.ZERO);
    assertThat(ran).containsExactly("now@0", "before@0");
  }

  @Test
  void cancel_beforeItsTime_doesNotRun() {
    Ticker.Timer timer = schedule(10, "a");
    schedule(10, "b");
    timer.cancel();
    timer.cancel();
    ticker.advance(Duration.ofNanos(10));
    assertThat(ran).containsExactly("b@10");
    timer.cancel();
  }

  @Test
  void cancel_byAnEarlierTaskOfTheSameTime_doesNotRun() {
    List<Ticker.Timer> timers = new ArrayList<>();
    ticker.schedule(Duration.ofNanos(10), () -> timers.get(0).cancel());
    timers.add(schedule(10, "a"));
    ticker.advance(Duration.ofNanos(10));
    assertThat(ran).isEmpty();
  }

  @Test
  void advance_taskThrows_othersStillRun() {
    ticker.schedule(
        Duration.ofNanos(1),
        () -> {
          throw new IllegalStateException("expected by this test");
        });
    schedule(2, "a");
    ticker.advance(Duration.ofNanos(2));
    assertThat(ran).containsExactly("a@2");
  }

  @Test
  void advance_fromATask_isRejected() {
    List<Throwable> thrown = new ArrayList<>();
    ticker.schedule(
        Duration.ZERO,
        () -> {
          try {
            ticker.advance(Duration.ofNanos(1));
          } catch (IllegalStateException e) {
            thrown.add(e);
          }
        });
    ticker.advance(Duration.ofNanos(3));
    assertThat(thrown).hasSize(1);
    assertThat(ticker.nanos()).isEqualTo(3);
  }

  @Test
  void advance_negative_isRejected() {
    assertThatThrownBy(() -> ticker.advance(Duration.ofNanos(-1)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void advance_fromSeveralThreads_addsUpAndRunsOneTaskAtATime() throws InterruptedException {
    AtomicInteger running = new AtomicInteger();
    AtomicInteger overlaps = new AtomicInteger();
    AtomicInteger count = new AtomicInteger();
    for (int i = 1; i <= 4_000; i++) {
      ticker.schedule(
          Duration.ofNanos(i),
          () -> {
            overlaps.addAndGet(running.getAndIncrement());
            count.incrementAndGet();
            running.decrementAndGet();
          });
    }
    List<Thread> threads = new ArrayList<>();
    for (int t = 0; t < 4; t++) {
      threads.add(new Thread(this::advanceByAThousand));
    }
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(ticker.nanos()).isEqualTo(4_000);
    assertThat(count).hasValue(4_000);
    assertThat(overlaps).hasValue(0);
  }

  @Test
  void schedule_hugeDelay_neitherOverflowsNorRunsEarly() {
    ticker.advance(Duration.ofDays(365));
    schedule(Duration.ofSeconds(9_000_000_000L), "far");
    schedule(Duration.ofSeconds(Long.MAX_VALUE), "never");
    schedule(Duration.ofNanos(1), "soon");
    ticker.advance(Duration.ofSeconds(8_999_999_999L));
    assertThat(ran).hasSize(1);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(ran).hasSize(2);
  }

  private void advanceByAThousand() {
    for (int i = 0; i < 1_000; i++) {
      ticker.advance(Duration.ofNanos(1));
    }
  }

  private Ticker.Timer schedule(long delayNanos, String name) {
    return schedule(Duration.ofNanos(delayNanos), name);
  }

  private Ticker.Timer schedule(Duration delay, String name) {
    return ticker.schedule(delay, () -> ran.add(name + "@" + ticker.nanos()));
  }
}
