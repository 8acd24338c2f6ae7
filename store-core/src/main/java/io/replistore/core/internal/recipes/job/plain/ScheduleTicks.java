package io.replistore.core.internal.recipes.job.plain;

import io.replistore.api.coordination.Schedule;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.schedule.Ticks;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The due times of a {@link Schedule} without an interval.
 *
 * @param onFailure gets what the application's function throws
 */
record ScheduleTicks(Schedule schedule, Consumer<Throwable> onFailure) implements Ticks {
  /**
   * Rejects a function such as {@code time -> time.plusSeconds(60)}, with which instances would
   * disagree about the due times, and each hand-over would postpone the job.
   */
  static Ticks of(Schedule schedule, Instant now, Consumer<Throwable> onFailure) {
    Instant due = schedule.next(now).orElse(null);
    if (due != null && due.isBefore(Times.NEVER)) {
      Instant justBefore = due.minusMillis(1);
      if (!schedule.next(justBefore).equals(Optional.of(due))) {
        throw new InvalidArgumentException(
            "schedule",
            "%s after %s, but not after %s".formatted(due, now, justBefore),
            "must return fixed due times; for a distance between runs, use Schedule.every");
      }
    }
    return new ScheduleTicks(schedule, onFailure);
  }

  @Override
  public @Nullable Instant after(Instant time) {
    try {
      return schedule.next(time).orElse(null);
    } catch (Throwable e) {
      onFailure.accept(e);
      throw ApplicationFailures.unchecked(e);
    }
  }

  @Override
  public String toString() {
    return schedule.toString();
  }
}
