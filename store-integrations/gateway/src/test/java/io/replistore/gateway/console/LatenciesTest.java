package io.replistore.gateway.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import org.junit.jupiter.api.Test;

class LatenciesTest {
  @Test
  void manySamples_mostAreWithinTheReportedLatency() {
    Latencies latencies = new Latencies();
    for (int i = 0; i < 995; i++) {
      latencies.add(1_000_000);
    }
    for (int i = 0; i < 5; i++) {
      latencies.add(80_000_000);
    }
    Latencies.Summary summary = latencies.take();
    assertThat(summary.count()).isEqualTo(1000);
    assertThat(summary.nanos()).isBetween(1_000_000.0, 1_200_000.0);
    assertThat(latencies.take()).isEqualTo(new Latencies.Summary(0, 0));
  }

  @Test
  void fewSamples_reportsTheSlowest() {
    Latencies latencies = new Latencies();
    latencies.add(0);
    latencies.add(5_000_000);
    assertThat(latencies.take().nanos()).isCloseTo(5_000_000, withPercentage(20));
    latencies.add(Long.MAX_VALUE);
    assertThat(latencies.take().count()).isEqualTo(1);
  }
}
