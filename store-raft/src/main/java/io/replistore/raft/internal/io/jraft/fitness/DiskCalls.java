package io.replistore.raft.internal.io.jraft.fitness;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Times the disk calls of one kind, including those that never return. Any thread. */
public final class DiskCalls {
  private final Map<Thread, Long> beganNanos = new ConcurrentHashMap<>();
  private final AtomicLong longestNanos = new AtomicLong();

  /** The calling thread begins a call. */
  public void onBegin(long nanos) {
    beganNanos.put(Thread.currentThread(), nanos);
  }

  /** The call of the calling thread has ended, with any result. */
  public void onEnd(long nanos) {
    Long began = beganNanos.remove(Thread.currentThread());
    if (began != null) {
      longestNanos.accumulateAndGet(nanos - began, Math::max);
    }
  }

  /** The longest call that is in progress, or has ended since the last time. */
  public long takeLongestNanos(long nanos) {
    long longest = longestNanos.getAndSet(0);
    for (long began : beganNanos.values()) {
      longest = Math.max(longest, nanos - began);
    }
    return longest;
  }
}
