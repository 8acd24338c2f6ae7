package io.replistore.core.internal.common.time;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Limits a recurring log line to one per interval. The first line is due at once. Thread-safe. */
public final class LogThrottle {
  private final LongSupplier nanos;
  private final long intervalNanos;
  private final AtomicLong dueNanos;

  /** Allows one line per {@code interval} on the clock {@code nanos}. */
  public LogThrottle(LongSupplier nanos, Duration interval) {
    this.nanos = nanos;
    intervalNanos = interval.toNanos();
    dueNanos = new AtomicLong(nanos.getAsLong());
  }

  /** Whether to log now; if so, the next line is due after the interval. */
  public boolean isDue() {
    long now = nanos.getAsLong();
    long due = dueNanos.get();
    return now - due >= 0 && dueNanos.compareAndSet(due, now + intervalNanos);
  }
}
