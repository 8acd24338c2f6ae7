package io.replistore.raft.internal.common.context;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Estimates whether the members are close together or in different locations, from each member's
 * minimum recent round-trip time. A busy member responds late, but rarely every time.
 */
public final class RttEstimator {
  static final Duration WINDOW = Duration.ofSeconds(5);

  private final Ticker ticker;
  private final long farNanos;

  @GuardedBy("shortest")
  private final Map<MemberId, Long> shortest = new HashMap<>();

  @GuardedBy("shortest")
  private long begunAt;

  private volatile boolean isFar;

  /** Treats members as distant if their round-trip time exceeds {@code far}. */
  public RttEstimator(Ticker ticker, Duration far) {
    this.ticker = ticker;
    this.farNanos = far.toNanos();
    this.begunAt = ticker.nanos();
  }

  /** Records a response from {@code from} to a message sent at {@code sentAt}. */
  public void onResponse(MemberId from, long sentAt) {
    long now = ticker.nanos();
    synchronized (shortest) {
      shortest.merge(from, now - sentAt, Math::min);
      if (now - begunAt >= WINDOW.toNanos()) {
        isFar = shortest.values().stream().anyMatch(nanos -> nanos > farNanos);
        shortest.clear();
        begunAt = now;
      }
    }
  }

  public boolean isFar() {
    return isFar;
  }
}
