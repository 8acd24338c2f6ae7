package io.replistore.simulator.device;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimelineTest {
  private long seconds;
  private final Timeline timeline = new Timeline(() -> seconds * 1_000_000_000);

  @Test
  void lines_manyHolders_showsTheFirstAndTheLast() {
    for (seconds = 1; seconds <= 9; seconds++) {
      timeline.addHolder("holder " + seconds);
    }
    timeline.add("fault");

    assertThat(timeline.lines())
        .map(String::strip)
        .containsExactly(
            "1.000 s  holder 1",
            "2.000 s  holder 2",
            "... 5 more acquisitions",
            "8.000 s  holder 8",
            "9.000 s  holder 9",
            "10.000 s  fault");
  }

  @Test
  void lines_crashLoop_showsTheFirstAndTheLastRound() {
    for (seconds = 1; seconds <= 9; seconds++) {
      timeline.add("restarts");
      timeline.add("exits");
    }

    assertThat(timeline.lines())
        .map(String::strip)
        .containsExactly(
            "1.000 s  restarts", "1.000 s  exits", "9.000 s  restarts", "9.000 s  exits");
  }
}
