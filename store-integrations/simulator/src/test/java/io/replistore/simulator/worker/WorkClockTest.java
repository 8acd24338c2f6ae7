package io.replistore.simulator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkClockTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "computes on a busy machine, 250, 500",
    "computes on an idle machine, 1000, 2000",
    "computes and compiles, 1800, 2000",
    "waits in native code, 10, 2000",
    "CPU time is unknown, 0, 2000"
  })
  void tick_omitsOnlyTheWaitForACpu(String situation, int cpuMillisPerTick, int expectedMillis) {
    AtomicLong cpuNanos = new AtomicLong(Duration.ofHours(1).toNanos());
    WorkClock clock = new WorkClock(() -> cpuNanos.addAndGet(cpuMillisPerTick * 1_000_000L));

    clock.tick();

    assertThat(clock.tick()).as(situation).hasMillis(expectedMillis);
  }
}
