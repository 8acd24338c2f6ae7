package io.replistore.raft.internal.io.jraft.fitness;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Times the reads from the log's files, including those that never return. Any thread. */
public final class LogReads {
  private final Map<Thread, Long> beganNanos = new ConcurrentHashMap<>();
  private final AtomicLong longestNanos = new AtomicLong();

  /** The calling thread begins a read. */
  public void onBegin(long nanos) {
    beganNanos.put(Thread.currentThread(), nanos);
  }

  /** The read of the calling thread has ended, with any result. */
  public void onEnd(long nanos) {
    Long began = beganNanos.remove(Thread.currentThread());
    if (began != null) {
      longestNanos.accumulateAndGet(nanos - began, Math::max);
    }
  }

  /** The longest read that is in progress, or has ended since the last call. */
  public long takeLongestNanos(long nanos) {
    long longest = longestNanos.getAndSet(0);
    for (long began : beganNanos.values()) {
      longest = Math.max(longest, nanos - began);
    }
    return longest;
  }
}
