package io.replistore.core.recipes.request;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.time.Nanos;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;

/** The deadline of a blocking call, by the store's clock. */
public final class Deadline {
  static final Duration TIMEOUT_MAX = Duration.ofDays(365);

  /**
   * With a leader, a request gets at least this long even if the caller's timeout is shorter. The
   * response normally arrives within milliseconds, and only it reveals the true state. A busy
   * machine can pause for a second.
   */
  private static final Duration RESPONSE_TIME_MIN = Duration.ofSeconds(2);

  /** The longest timeout that a request can have. */
  private static final Duration REQUEST_MAX = Duration.ofDays(1);

  private final Ticker ticker;
  private final Duration timeout;
  private final long endNanos;

  private Deadline(Ticker ticker, Duration timeout, long endNanos) {
    this.ticker = ticker;
    this.timeout = timeout;
    this.endNanos = endNanos;
  }

  /** The time {@code timeout} from now; throws if it is not positive, or too long. */
  public static Deadline in(Duration timeout, Ticker ticker) {
    if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(TIMEOUT_MAX) > 0) {
      throw new InvalidDurationException("timeout", timeout, TIMEOUT_MAX);
    }
    return new Deadline(ticker, timeout, Nanos.plus(ticker.nanos(), Nanos.of(timeout)));
  }

  /** How long the caller wanted to wait. */
  public Duration timeout() {
    return timeout;
  }

  public boolean isOver() {
    return ticker.nanos() >= endNanos;
  }

  /**
   * The timeout for a request to {@code store} that is sent now. Without a leader, there is no
   * point in waiting beyond the deadline.
   */
  public Duration forRequest(ReplicatedStore store) {
    long leftNanos = Math.max(1, endNanos - ticker.nanos());
    long leastNanos = store.cluster().leader().isEmpty() ? 1 : RESPONSE_TIME_MIN.toNanos();
    return Duration.ofNanos(Math.min(Math.max(leftNanos, leastNanos), REQUEST_MAX.toNanos()));
  }

  /**
   * Throws if {@code store} has no leader at the end of a wait, because it is then unknown whether
   * the awaited event happened.
   */
  public static void checkLeader(ReplicatedStore store) {
    if (store.cluster().leader().isEmpty()) {
      throw new NoLeaderException();
    }
  }

  /** The exception for a deadline that passed before {@code store} responded. */
  UnavailableException noResponse(ReplicatedStore store) {
    return store.cluster().leader().isEmpty()
        ? new NoLeaderException()
        : new DeadlineExceededException(timeout);
  }

  /** Runs {@code task} at the deadline, or immediately on this thread if it has passed. */
  public Ticker.Timer whenOver(Runnable task) {
    Optional<Ticker.Timer> timer = AbsoluteTimer.set(ticker, endNanos, task);
    if (timer.isEmpty()) {
      task.run();
    }
    return timer.orElse(() -> {});
  }
}
