package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.MessageText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When the runs of a {@link ScheduledJob} are due. Immutable.
 *
 * <pre>{@code
 * Schedule.every(Duration.ofMinutes(1));
 * Schedule.daily(LocalTime.of(2, 0), ZoneId.of("Europe/Berlin"));
 * Schedule.of(after -> after.truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.HOURS));
 * }</pre>
 *
 * <p><b>Late and missed runs.</b> With fixed due times, these rules apply:
 *
 * <ul>
 *   <li>Runs that fall due during a hand-over or after a crash of the owner start late, in order.
 *   <li>If the job has no owner for up to 5 minutes after a due time, the job makes one late run. A
 *       job that has a {@linkplain JobOptions#catchUp catch-up window}, or that reads {@link
 *       JobRun#dueTime}, makes all of them.
 *   <li>Runs that fall due during a longer stop or during the previous run are missed. So are those
 *       that the previous owner may have started without a record: it held the job for another 30
 *       seconds, or the job is {@linkplain ScheduledJob frequent}. The latest one still starts if
 *       it is within the catch-up window. After a restore, the time since the backup counts as such
 *       a stop.
 *   <li>If the owner is paused for several due times, the latest run starts and the others are
 *       missed.
 * </ul>
 *
 * <p>The time in which a new cluster waits for its quorum counts as an outage.
 *
 * <p><b>Changing a schedule.</b> The new owner's schedule applies from the hand-over. A run that
 * was already due still starts, and a new interval counts from the last run.
 *
 * <p><b>Clocks.</b> A run is due by the owner's wall clock. Skew of up to a minute, or one period
 * if that is longer, only shifts the run. After a larger step back, the job continues by the new
 * clock, so due times can repeat. A large step forward counts as an outage. After a crash, a
 * frequent job that does not record every run tolerates only as much skew as the failover takes.
 */
public final class Schedule {
  private static final Duration INTERVAL_MIN = Duration.ofMillis(1);
  private static final Duration INTERVAL_MAX = Duration.ofDays(3_650);

  private final @Nullable Duration interval;
  private final Function<Instant, @Nullable Instant> next;
  private final String description;

  private Schedule(
      @Nullable Duration interval, Function<Instant, @Nullable Instant> next, String description) {
    this.interval = interval;
    this.next = next;
    this.description = description;
  }

  /**
   * The first run is due at once, and each further one {@code interval} after the previous run has
   * ended, on whichever instance. An overdue run is late, but never missed.
   *
   * @throws InvalidArgumentException unless {@code interval} is from 1 ms to 3,650 days
   */
  public static Schedule every(Duration interval) {
    if (interval.compareTo(INTERVAL_MIN) < 0 || interval.compareTo(INTERVAL_MAX) > 0) {
      throw InvalidArgumentException.ofDuration(
          "interval", interval, "must be from 1 ms to " + INTERVAL_MAX.toDays() + " days");
    }
    return new Schedule(
        interval, end -> end.plus(interval), "every " + MessageText.duration(interval));
  }

  /**
   * One run is due on each day in {@code zone}, also when daylight saving time begins or ends. A
   * time that is skipped moves later by the length of the gap, and a time that occurs twice is due
   * at its first occurrence.
   */
  public static Schedule daily(LocalTime time, ZoneId zone) {
    Objects.requireNonNull(time, "time");
    Objects.requireNonNull(zone, "zone");
    return new Schedule(
        null,
        after ->
            // From yesterday, because a gap can move its run past midnight.
            Stream.iterate(LocalDate.ofInstant(after, zone).minusDays(1), day -> day.plusDays(1))
                .map(day -> ZonedDateTime.of(day, time, zone).toInstant())
                .filter(after::isBefore)
                .findFirst()
                .orElseThrow(),
        "daily at " + time + " " + zone);
  }

  /**
   * Runs are due at the times that {@code next} returns, such as those of a cron library.
   *
   * @param next returns the first due time that is later than its argument, or null if there is
   *     none. The due times must be the same on all instances and for all arguments, including past
   *     ones; for a distance from the last run, use {@link #every}. The library calls the function
   *     often and on its own threads, so it must be fast and must not block. If the function
   *     throws, the job ends on this instance, and the store's health shows that
   */
  public static Schedule of(Function<Instant, @Nullable Instant> next) {
    return new Schedule(null, Objects.requireNonNull(next, "next"), "custom");
  }

  /** The interval of {@link #every}; empty if the schedule has fixed due times. */
  public Optional<Duration> interval() {
    return Optional.ofNullable(interval);
  }

  /**
   * The first due time after {@code time}, rounded up to a millisecond; empty if there is none.
   * With an interval, {@code time} is the end of the previous run.
   *
   * @throws InvalidArgumentException if the function of {@link #of} returns no later time
   */
  public Optional<Instant> next(Instant time) {
    Instant due = next.apply(time);
    if (due != null && !due.isAfter(time)) {
      throw new InvalidArgumentException(
          "schedule", due.toString(), "must return a due time later than its argument, " + time);
    }
    return Optional.ofNullable(due).map(Schedule::roundedUp);
  }

  private static Instant roundedUp(Instant time) {
    Instant whole = time.truncatedTo(ChronoUnit.MILLIS);
    boolean isLast = whole.getEpochSecond() == Instant.MAX.getEpochSecond();
    return whole.equals(time) || isLast ? whole : whole.plusMillis(1);
  }

  @Override
  public String toString() {
    return description;
  }
}
