package io.replistore.raft.internal.context;

import io.replistore.api.error.UnavailableException;
import io.replistore.core.time.Nanos;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Converts between timeouts and deadlines, using the member's clock. */
public final class Deadlines {
  /**
   * How long after its deadline a request times out locally. The leader knows the deadline, and its
   * response at that time is more informative than a local timeout.
   */
  public static final Duration GRACE = Duration.ofMillis(20);

  private final Ticker ticker;

  Deadlines(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * The deadline {@code timeout} from now, by the ticker. A timeout that is too long to be added
   * means "never".
   */
  public long after(Duration timeout) {
    return Nanos.plus(ticker.nanos(), Nanos.of(timeout));
  }

  /**
   * Sleeps briefly between polls.
   *
   * @throws UnavailableException if the thread is interrupted; the interrupt flag stays set
   */
  public static void pause(Duration moment) {
    try {
      TimeUnit.NANOSECONDS.sleep(moment.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting", e);
    }
  }

  /** The time left until {@code deadlineNanos}; zero if it has passed. */
  public Duration left(long deadlineNanos) {
    return Duration.ofNanos(Math.max(0, deadlineNanos - ticker.nanos()));
  }
}
