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
public record Timing(Ticker ticker, Deadlines deadlines, Retries retries, Distance distance) {
  /** Above this round-trip time for a small message, pipelining gains more than batching. */
  static final Duration FAR = Duration.ofNanos(500_000);

  /** Creates all from {@code ticker}; retries run on {@code executor}. */
  public static Timing of(Ticker ticker, Executor executor) {
    return new Timing(
        ticker, new Deadlines(ticker), new Retries(ticker, executor), new Distance(ticker, FAR));
  }
}
