package io.replistore.raft.internal.common.context;

import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A member's clock and the helpers that depend on it; {@code rtt} is that of small messages. */
public record MemberClock(Ticker ticker, Retries retries, RttEstimator rtt) {
  /**
   * How long after its deadline a request times out locally. The leader knows the deadline, and its
   * response at that time is more informative than a local timeout.
   */
  public static final Duration GRACE = Duration.ofMillis(20);

  /** Above this round-trip time for a small message, pipelining gains more than batching. */
  static final Duration FAR = Duration.ofNanos(500_000);

  /** Creates all from {@code ticker}; retries run on {@code executor}. */
  public static MemberClock of(Ticker ticker, Executor executor) {
    return new MemberClock(ticker, new Retries(ticker, executor), new RttEstimator(ticker, FAR));
  }

  public Deadline deadline(Duration timeout) {
    return Deadline.after(timeout, ticker);
  }

  /**
   * Sleeps briefly between polls.
   *
   * @throws UnavailableException if the thread is interrupted; the interrupt flag stays set
   */
  public static void sleep(Duration interval) {
    try {
      TimeUnit.NANOSECONDS.sleep(interval.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting", e);
    }
  }
}
