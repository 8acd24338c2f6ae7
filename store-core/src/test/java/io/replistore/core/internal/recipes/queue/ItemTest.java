package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import org.junit.jupiter.api.Test;

class ItemTest {
  private static final long MILLI = 1_000_000;

  /** Due at 100 ms on the wall clock, and unclaimed since 50 ms on the monotonic one. */
  private final Item item =
      new Item("a", Revision.of(1), Revision.of(1), Deliveries.NONE, 100, 50 * MILLI);

  @Test
  void waitedNanos_countsFromTheLaterOfItsDueTimeAndItsRelease() {
    assertThat(item.waitedNanos(103, 70 * MILLI)).isEqualTo(3 * MILLI);
    assertThat(item.waitedNanos(900, 70 * MILLI)).isEqualTo(20 * MILLI);
  }
}
