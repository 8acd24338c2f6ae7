package io.replistore.core.internal.engine.state;

import io.replistore.api.error.NoSpaceException;
import io.replistore.core.internal.common.memory.MemoryBudget;
import java.util.function.LongSupplier;

/**
 * Limits the leases that the leader must hold on its heap. Any member may become the leader, so
 * each member compares these leases with its own heap.
 *
 * @param tracked counts these leases
 * @param bytesMax the heap that they may take
 */
public record LeaseMemory(LongSupplier tracked, long bytesMax) {
  /** Clients' sessions look like any other lease, but have at most about this TTL. */
  private static final long SESSION_TTL_MILLIS = 60_000;

  private long bytes() {
    return tracked.getAsLong() * MemoryBudget.LEASE_BYTES;
  }

  /** Whether the leases take enough heap for a warning. */
  public boolean isLow() {
    return bytes() >= bytesMax / 4;
  }

  public boolean isFull() {
    return bytes() >= bytesMax;
  }

  /**
   * Whether a lease with this TTL may be granted. Leases with a short TTL may exceed the limit by 5
   * %.
   */
  public boolean admits(long ttlMillis) {
    return bytes() < bytesMax + (ttlMillis <= SESSION_TTL_MILLIS ? bytesMax / 20 : 0);
  }

  public NoSpaceException rejection() {
    return new NoSpaceException(describe() + "; nothing was changed", bytes(), bytesMax);
  }

  /** The value, the limit and the remedy. */
  public String describe() {
    return tracked.getAsLong()
        + " leases and keys with a TTL are on the leader's heap, and this member's heap allows "
        + bytesMax / MemoryBudget.LEASE_BYTES
        + "; finalize the upgrade if one is pending, which moves them to disk, or delete some, or raise -Xmx";
  }
}
