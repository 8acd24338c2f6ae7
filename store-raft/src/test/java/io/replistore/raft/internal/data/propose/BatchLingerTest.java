package io.replistore.raft.internal.data.propose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BatchLingerTest {
  private final AtomicInteger checks = new AtomicInteger();
  private final AtomicLong nanos = new AtomicLong();
  private final BatchLinger linger = new BatchLinger(nanos::get, () -> nanos.addAndGet(10_000));

  /** One more caller has returned at each check. */
  private void awaitReturning(int reported) {
    checks.set(0);
    linger.await(reported, checks::incrementAndGet);
  }

  private void awaitNoneReturning(int reported) {
    checks.set(0);
    linger.await(reported, () -> 0 * checks.incrementAndGet());
  }

  @Test
  void await_severalWereNotified_waitsUntilAllReturn() {
    awaitReturning(3);
    assertThat(nanos).hasValue(20_000);
  }

  @Test
  void await_noCallerReturns_timesOutAndBacksOff() {
    int rests = 0;
    for (int waits = 0; waits < 10; waits++) {
      awaitNoneReturning(2);
      assertThat(checks).hasPositiveValue();
      rests = Math.min(BatchLinger.SKIPS_MAX, 2 * rests + 1);
      for (int i = 0; i < rests; i++) {
        awaitNoneReturning(2);
        assertThat(checks).hasValue(0);
      }
    }

    awaitReturning(2);
    awaitReturning(2);
    assertThat(checks).as("after some callers have returned").hasPositiveValue();
  }
}
