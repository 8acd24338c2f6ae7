package io.replistore.core.internal.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.common.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class LeaseMemoryTest {
  private static LeaseMemory withLeases(long count) {
    return new LeaseMemory(() -> count, 1_000L * MemoryBudget.LEASE_BYTES);
  }

  @Test
  void isLow_fromAQuarterOfTheLimit_andNamesTheValueAndTheLimit() {
    assertThat(withLeases(249).isLow()).isFalse();
    assertThat(withLeases(250).isLow()).isTrue();
    assertThat(withLeases(250).describe())
        .startsWith("250 leases are on the leader's heap, and this member's heap allows 1000;");
  }
}
