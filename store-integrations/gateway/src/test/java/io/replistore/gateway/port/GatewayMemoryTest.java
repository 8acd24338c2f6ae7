package io.replistore.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.GatewayLimits;
import org.junit.jupiter.api.Test;

class GatewayMemoryTest {
  private static final long MIB = 1 << 20;

  private static GatewayMemory of(GatewayLimits limits) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.memoryBytes(48 * MIB))) {
      return GatewayMemory.of(store, limits);
    }
  }

  @Test
  void defaults_divideTheShareOfTheStore() {
    GatewayLimits expected =
        GatewayLimits.DEFAULT
            .withResponseBytesMax(3 * MIB)
            .withWatchBytesMax(9 * MIB / 2)
            .withPendingBytesMax(3 * MIB / 2)
            .withConnectionsMax(1024);

    assertThat(of(GatewayLimits.DEFAULT)).isEqualTo(new GatewayMemory(expected, 8 * MIB));
  }

  @Test
  void chosenLimits_overrideTheirPart() {
    GatewayLimits chosen =
        GatewayLimits.DEFAULT
            .withResponseBytesMax(100 * MIB)
            .withWatchBytesMax(Long.MAX_VALUE)
            .withPendingBytesMax(MIB)
            .withConnectionsMax(10_000);

    assertThat(of(chosen)).isEqualTo(new GatewayMemory(chosen, 50 * MIB));
  }
}
