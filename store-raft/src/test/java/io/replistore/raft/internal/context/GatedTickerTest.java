package io.replistore.raft.internal.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class GatedTickerTest {
  @Test
  void epochMillis_always_isTheTimeOfDay() {
    try (GatedTicker ticker = new GatedTicker("test", new PauseGate())) {
      assertThat(ticker.epochMillis())
          .isCloseTo(System.currentTimeMillis(), within(Duration.ofMinutes(1).toMillis()));
    }
  }
}
