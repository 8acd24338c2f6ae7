package io.replistore.gateway.service;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** A Prometheus-style latency histogram. */
public final class Histogram {
  private static final double NANOS = 1e9;

  private final double[] bounds;
  private final AtomicLongArray counts;
  private final LongAdder nanosTotal = new LongAdder();

  /**
   * An empty histogram.
   *
   * @param bounds the ascending upper bounds of the buckets in seconds; an extra bucket holds the
   *     rest
   */
  public Histogram(double... bounds) {
    this.bounds = bounds.clone();
    this.counts = new AtomicLongArray(bounds.length + 1);
  }

  public void add(long nanos) {
    int bucket = 0;
    while (bucket < bounds.length && nanos > bounds[bucket] * NANOS) {
      bucket++;
    }
    counts.incrementAndGet(bucket);
    nanosTotal.add(nanos);
  }

  /** The upper bound of each bucket except the last, in seconds. */
  public double[] bounds() {
    return bounds.clone();
  }

  /** The count of each bucket; the last holds the values above all bounds. */
  public long[] counts() {
    long[] read = new long[counts.length()];
    for (int bucket = 0; bucket < read.length; bucket++) {
      read[bucket] = counts.get(bucket);
    }
    return read;
  }

  /** The sum of all durations, in seconds. */
  public double seconds() {
    return nanosTotal.sum() / NANOS;
  }
}
