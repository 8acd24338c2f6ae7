package io.replistore.core.internal.common.memory;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts reserved bytes against a limit. A sole holder may exceed the limit, so that a small budget
 * reduces concurrency but never the size of the largest item. Thread-safe.
 */
public final class ByteBudget {
  /**
   * Items up to this size need no reservation: their count is limited, and large ones must not
   * starve them.
   */
  public static final int SMALL_BYTES = 16 << 10;

  private final long bytesMax;
  private final AtomicLong reserved = new AtomicLong();

  public ByteBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  public long bytesMax() {
    return bytesMax;
  }

  /** Reserves {@code bytes} for a new holder. Returns false if they do not fit. */
  public boolean tryReserve(long bytes) {
    return tryGrow(0, bytes);
  }

  /** Reserves {@code more} bytes for a holder of {@code held}. Returns false if they do not fit. */
  public boolean tryGrow(long held, long more) {
    long before;
    do {
      before = reserved.get();
      if (before > held && before + more > bytesMax) {
        return false;
      }
    } while (!reserved.compareAndSet(before, before + more));
    return true;
  }

  public void release(long bytes) {
    if (bytes != 0) { // most items are small, and need not contend for the counter
      reserved.addAndGet(-bytes);
    }
  }
}
