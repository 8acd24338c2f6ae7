package io.replistore.core.internal.engine.state;

import io.replistore.core.internal.common.memory.MemoryBudget;
import java.util.function.LongSupplier;

/**
 * Measures the leases that the leader must hold on its heap. Any member may become the leader, so
 * each member compares these leases with its own heap.
 *
 * @param tracked counts these leases
 * @param bytesMax the heap that they may take
 */
public record LeaseMemory(LongSupplier tracked, long bytesMax) {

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

  /** The value, the limit and the remedy. */
  public String describe() {
    return tracked.getAsLong()
        + " leases are on the leader's heap, and this member's heap allows "
        + bytesMax / MemoryBudget.LEASE_BYTES
        + "; close some sessions, or raise -Xmx";
  }
}
