package io.replistore.raft.internal.context;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * A member's clock and the helpers that depend on it.
 *
 * @param ticker the clock
 * @param deadlines turns timeouts into deadlines
 * @param retries schedules retries
 * @param distance the minimum round-trip time of small messages
 */
public record MemberClock(
    Ticker ticker, Deadlines deadlines, Retries retries, RttEstimator distance) {
  /** Above this round-trip time for a small message, pipelining gains more than batching. */
  static final Duration FAR = Duration.ofNanos(500_000);

  /** Creates all from {@code ticker}; retries run on {@code executor}. */
  public static MemberClock of(Ticker ticker, Executor executor) {
    return new MemberClock(
        ticker,
        new Deadlines(ticker),
        new Retries(ticker, executor),
        new RttEstimator(ticker, FAR));
  }
}
