package io.replistore.core.internal.store.mvcc.usage;

import java.util.function.LongSupplier;

/** The work of one measurement, in steps: a step reads one short index entry. */
final class Effort {
  /** Time counts too, because a disk may be slow and a seek may pass many deleted entries. */
  private static final long STEP_NANOS_MAX = 5_000;

  private static final int STEP_BYTES = 256;
  private static final int SEEK_STEPS = 8;

  private final LongSupplier nanos;
  private final long startNanos;
  private long steps;

  Effort(LongSupplier nanos) {
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
  }

  void read(int bytes) {
    steps += 1 + bytes / STEP_BYTES;
  }

  void seek() {
    steps += SEEK_STEPS;
  }

  long spent() {
    return Math.max(steps, (nanos.getAsLong() - startNanos) / STEP_NANOS_MAX);
  }
}
