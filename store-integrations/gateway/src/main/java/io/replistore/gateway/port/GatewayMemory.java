package io.replistore.gateway.port;

import static io.replistore.gateway.GatewayLimits.DEFAULT;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.gateway.GatewayLimits;

/**
 * Divides the gateway's share of the store's memory budget: a quarter each for responses and watch
 * events, an eighth for requests, and the rest for watches, whose rejection a retry does not cure.
 * A limit that the application has set overrides its part.
 *
 * @param limits the limits without placeholders
 * @param revisionBytesMax the events of one revision, of which only one is built at a time
 */
record GatewayMemory(GatewayLimits limits, long revisionBytesMax) {
  /** For a store that reports no share, such as a client or a wrapper. */
  private static final long FALLBACK_BYTES = 96L << 20;

  private static final int CONNECTIONS_MAX = 10_000;
  private static final int BYTES_PER_CONNECTION = 12 << 10;

  static GatewayMemory of(ReplicatedStore store, GatewayLimits given) {
    long reported = MonitoringExtensions.of(store.monitoring()).gatewayMemoryBytes();
    long share = reported > 0 ? reported : FALLBACK_BYTES;
    GatewayLimits limits = given;
    long revisionBytesMax = given.responseBytesMax() / 2;
    if (given.responseBytesMax() == DEFAULT.responseBytesMax()) {
      limits = limits.withResponseBytesMax(share / 4);
      revisionBytesMax = share / 3 * 2; // as large as the store's largest response
    }
    if (given.watchBytesMax() == DEFAULT.watchBytesMax()) {
      limits = limits.withWatchBytesMax(share / 8 * 3);
    }
    if (given.pendingBytesMax() == DEFAULT.pendingBytesMax()) {
      limits = limits.withPendingBytesMax(share / 8);
    }
    if (given.connectionsMax() == DEFAULT.connectionsMax()) {
      limits =
          limits.withConnectionsMax((int) Math.min(CONNECTIONS_MAX, share / BYTES_PER_CONNECTION));
    }
    return new GatewayMemory(limits, revisionBytesMax);
  }
}
