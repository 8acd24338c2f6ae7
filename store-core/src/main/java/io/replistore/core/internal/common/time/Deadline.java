package io.replistore.core.internal.common.time;

import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The point in time at which a timeout ends. A timeout that is too long to add means "never". */
public final class Deadline {
  /** Orders deadlines of the same clock, the earliest first. */
  public static final Comparator<Deadline> ORDER = Comparator.comparingLong(Deadline::nanos);

  private static final Ticker REAL_TIME =
      new Ticker() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public Timer schedule(Duration delay, Runnable task) {
          throw new UnsupportedOperationException("a deadline in real time has no timer");
        }
      };

  private final Ticker ticker;
  private final Duration timeout;
  private final long nanos;

  private Deadline(Duration timeout, Ticker ticker) {
    this.ticker = ticker;
    this.timeout = timeout;
    this.nanos = Nanos.plus(ticker.nanos(), Nanos.of(timeout));
  }

  /** The time {@code timeout} from now, by the store's clock. */
  public static Deadline after(Duration timeout, Ticker ticker) {
    return new Deadline(timeout, ticker);
  }

  /** For waits that must end even if the store's clock is manual or closed. It has no timer. */
  public static Deadline inRealTime(Duration timeout) {
    return new Deadline(timeout, REAL_TIME);
  }

  /** The timeout that it was created with. */
  public Duration timeout() {
    return timeout;
  }

  /** The deadline as a reading of its clock. */
  public long nanos() {
    return nanos;
  }

  public boolean isOver() {
    return ticker.nanos() >= nanos;
  }

  /** The time left; zero if the deadline has passed. */
  public Duration left() {
    return Duration.ofNanos(leftNanos());
  }

  /** As {@link #left}, in nanoseconds. */
  public long leftNanos() {
    return Math.max(0, Nanos.plus(nanos, -ticker.nanos()));
  }

  /** Completes when {@code wait} has completed or failed, or at the deadline. */
  public CompletableFuture<Void> limit(CompletableFuture<?> wait) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    Ticker.Timer timer = whenOver(() -> over.complete(null));
    var _ = wait.whenComplete((result, failure) -> over.complete(null));
    return over.thenRun(timer::cancel);
  }

  /** Runs {@code task} at the deadline, or immediately on this thread if it has passed. */
  public Ticker.Timer whenOver(Runnable task) {
    Optional<Ticker.Timer> timer = AbsoluteTimer.set(ticker, nanos, task);
    if (timer.isEmpty()) {
      task.run();
    }
    return timer.orElse(() -> {});
  }
}
