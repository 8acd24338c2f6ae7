package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PausesTest {
  @Test
  void step_runsOnce_whenItIsDueOrOnClose() {
    ManualTicker clock = new ManualTicker();
    Pauses pauses = new Pauses(clock);
    List<String> ran = new ArrayList<>();
    pauses.after(Duration.ofSeconds(1), () -> ran.add("due"));
    pauses.after(Duration.ofSeconds(2), () -> ran.add("pending"));
    clock.advance(Duration.ofSeconds(1));
    assertThat(ran).containsExactly("due");

    pauses.close();
    pauses.after(Duration.ofSeconds(1), () -> ran.add("late"));
    assertThat(ran).containsExactly("due", "pending", "late");

    clock.advance(Duration.ofSeconds(2));
    assertThat(ran).hasSize(3);
  }
}
