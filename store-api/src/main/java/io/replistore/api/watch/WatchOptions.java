package io.replistore.api.watch;

import io.replistore.api.Revision;
import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;

/**
 * Options for a watch.
 *
 * <pre>{@code
 * store.watch().watch(range, o -> o.from(revision).withPrevious(), listener);
 * }</pre>
 *
 * @param start the first revision to report; empty for changes after the registration only
 * @param puts whether puts are delivered
 * @param deletes whether deletes are delivered
 * @param previous whether events carry the entry before the change
 * @param progressInterval the idle time after which {@link WatchSignal.Progress} is sent; empty for
 *     never
 */
public record WatchOptions(
    Optional<Revision> start,
    boolean puts,
    boolean deletes,
    boolean previous,
    Optional<Duration> progressInterval) {

  /** Reports puts and deletes from now on, without previous entries or progress notifications. */
  public static final WatchOptions DEFAULT =
      new WatchOptions(Optional.empty(), true, true, false, Optional.empty());

  /** The minimum progress interval. */
  public static final Duration PROGRESS_INTERVAL_MIN = Duration.ofMillis(100);

  /** The maximum progress interval. */
  public static final Duration PROGRESS_INTERVAL_MAX = Duration.ofDays(365);

  /**
   * Validates the options.
   *
   * @throws InvalidDurationException if {@code progressInterval} is not positive, or longer than
   *     {@link #PROGRESS_INTERVAL_MAX}
   */
  public WatchOptions {
    progressInterval.ifPresent(WatchOptions::checkInterval);
  }

  private static void checkInterval(Duration interval) {
    if (interval.isNegative()
        || interval.isZero()
        || interval.compareTo(PROGRESS_INTERVAL_MAX) > 0) {
      throw new InvalidDurationException("progressInterval", interval, PROGRESS_INTERVAL_MAX);
    }
  }

  /**
   * Starts at {@code revision}, inclusive. If it is in the past, the history since then is
   * delivered first. If it is in the future, changes before it are not delivered. {@link
   * Revision#ZERO} has no special meaning: the whole history is delivered, or {@link
   * WatchSignal.Compacted} if a part of it was compacted.
   */
  public WatchOptions from(Revision revision) {
    return new WatchOptions(Optional.of(revision), puts, deletes, previous, progressInterval);
  }

  /** Does not report puts. */
  public WatchOptions withoutPuts() {
    return new WatchOptions(start, false, deletes, previous, progressInterval);
  }

  /** Does not report deletes. */
  public WatchOptions withoutDeletes() {
    return new WatchOptions(start, puts, false, previous, progressInterval);
  }

  /** Adds the entry before the change to each event. */
  public WatchOptions withPrevious() {
    return new WatchOptions(start, puts, deletes, true, progressInterval);
  }

  /**
   * Sends {@link WatchSignal.Progress} whenever the watch has been idle for {@code interval}. An
   * interval below {@link #PROGRESS_INTERVAL_MIN} is raised to that minimum.
   *
   * @throws InvalidDurationException if {@code interval} is not positive, or longer than {@link
   *     #PROGRESS_INTERVAL_MAX}
   */
  public WatchOptions progressEvery(Duration interval) {
    checkInterval(interval);
    Duration raised =
        interval.compareTo(PROGRESS_INTERVAL_MIN) < 0 ? PROGRESS_INTERVAL_MIN : interval;
    return new WatchOptions(start, puts, deletes, previous, Optional.of(raised));
  }
}
