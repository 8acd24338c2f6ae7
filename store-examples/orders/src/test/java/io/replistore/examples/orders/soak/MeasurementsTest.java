package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The soak derives the right measurements from samples and logs. */
class MeasurementsTest {
  @Test
  void counter_isSummedAcrossRestarts() {
    assertThat(Cost.increase(List.of(10.0, 50.0, 50.0, 5.0, 20.0))).isEqualTo(70);
  }

  @Test
  void heap_isWhatTheLastForcedCollectionLeft() {
    String log =
        """
        [5.1s][info][gc] GC(3) Pause Full (Diagnostic Command) 80M->25M(247M) 70.123ms
        [9.1s][info][gc] GC(4) Pause Full (Diagnostic Command) 170M->31M(247M) 95.456ms
        [9.9s][info][gc] GC(5) Pause Young (Allocation Failure) 99M->40M(247M) 4.000ms
        """;

    assertThat(FullCollection.lastIn(log)).contains(new FullCollection(31, 95));
    assertThat(FullCollection.lastIn("")).isEmpty();
  }
}
