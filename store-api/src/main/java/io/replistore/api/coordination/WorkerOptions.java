package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.MessageText;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Options for a {@link QueueWorker}. Durations are at most {@link SharedDelayQueue#DELAY_MAX}.
 *
 * @param concurrency how many items are processed at a time, from 1 to 1,000
 * @param backoffMin how long an item is skipped after its first failed delivery. The backoff
 *     doubles with each delivery that is not forgiven, and jitter shortens it by up to half
 * @param backoffMax the longest backoff
 * @param itemTimeout how long a handler may take for one item before it is interrupted
 * @param drainTimeout how long {@link QueueWorker#close} waits for running handlers; may be zero
 * @param outage which exceptions mean an {@linkplain #outage(Predicate) outage}; empty if the
 *     application does not say
 */
public record WorkerOptions(
    int concurrency,
    Duration backoffMin,
    Duration backoffMax,
    Duration itemTimeout,
    Duration drainTimeout,
    Optional<Predicate<Throwable>> outage) {
  private static final int CONCURRENCY_MAX = 1_000;

  /** One item at a time, a backoff from 1 s to 5 min, 30 min per item, and 20 s to drain. */
  public static final WorkerOptions DEFAULT =
      new WorkerOptions(
          1,
          Duration.ofSeconds(1),
          Duration.ofMinutes(5),
          Duration.ofMinutes(30),
          Duration.ofSeconds(20),
          Optional.empty());

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if a value is out of range
   */
  public WorkerOptions {
    if (concurrency < 1 || concurrency > CONCURRENCY_MAX) {
      throw new InvalidArgumentException(
          "concurrency", Integer.toString(concurrency), "must be from 1 to " + CONCURRENCY_MAX);
    }
    check("backoffMin", backoffMin, Duration.ofMillis(1));
    check("backoffMax", backoffMax, backoffMin);
    check("itemTimeout", itemTimeout, Duration.ofMillis(1));
    check("drainTimeout", drainTimeout, Duration.ZERO);
    Objects.requireNonNull(outage, "outage");
  }

  private static void check(String name, Duration value, Duration min) {
    Duration max = SharedDelayQueue.DELAY_MAX;
    if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
      throw InvalidArgumentException.ofDuration(
          name,
          value,
          "must be from " + MessageText.duration(min) + " to " + max.toDays() + " days");
    }
  }

  /** Processes up to {@code items} items at a time. */
  public WorkerOptions concurrency(int items) {
    return new WorkerOptions(items, backoffMin, backoffMax, itemTimeout, drainTimeout, outage);
  }

  /** Sets the first and the longest backoff. */
  public WorkerOptions backoff(Duration min, Duration max) {
    return new WorkerOptions(concurrency, min, max, itemTimeout, drainTimeout, outage);
  }

  /** Sets the longest time per item. */
  public WorkerOptions itemTimeout(Duration timeout) {
    return new WorkerOptions(concurrency, backoffMin, backoffMax, timeout, drainTimeout, outage);
  }

  /** Sets how long closing waits for running handlers. */
  public WorkerOptions drainTimeout(Duration timeout) {
    return new WorkerOptions(concurrency, backoffMin, backoffMax, itemTimeout, timeout, outage);
  }

  /**
   * Says which exceptions of the handler mean an outage, such as a database that is down. All other
   * exceptions then belong to their item; see {@link QueueWorker}.
   *
   * <pre>{@code
   * o -> o.outage(e -> e instanceof ConnectException)
   * }</pre>
   *
   * @param isOutage is tested with the exception and each of its causes, until one matches. For a
   *     handler that exceeds its {@link #itemTimeout()}, it is tested with a {@link
   *     java.util.concurrent.TimeoutException}. It must not block
   */
  public WorkerOptions outage(Predicate<Throwable> isOutage) {
    return new WorkerOptions(
        concurrency,
        backoffMin,
        backoffMax,
        itemTimeout,
        drainTimeout,
        Optional.of(Objects.requireNonNull(isOutage, "isOutage")));
  }
}
