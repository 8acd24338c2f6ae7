package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.core.internal.recipes.job.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next run of a job for one partition.
 *
 * @param startAt when it may start: its due time or later
 * @param deadline after which it must not start
 * @param isBacklog whether the runs that have fallen due after it are to follow one by one
 * @param missed the earlier runs that this plan gives up
 */
record NextRun(
    Instant due,
    Instant startAt,
    Instant deadline,
    boolean isBacklog,
    NextRun.@Nullable Missed missed) {
  /** A number of runs, and the due times of the latest ones, in ascending order. */
  record Missed(int count, List<Instant> dueTimes) {
    Missed(Instant due) {
      this(1, List.of(due));
    }

    Instant latest() {
      return dueTimes.getLast();
    }
  }

  static NextRun at(Instant due) {
    return new NextRun(due, due, Times.NEVER, false, null);
  }

  static NextRun catchingUp(Instant due, Duration catchUp) {
    return new NextRun(due, due, due.plus(catchUp), false, null);
  }

  boolean isCatchingUp() {
    return deadline.isBefore(Times.NEVER);
  }

  /** Gives up this run too, and continues at {@code next}. */
  NextRun skippedFor(Instant next) {
    List<Instant> dueTimes = new ArrayList<>(missed == null ? List.of() : missed.dueTimes());
    dueTimes.add(due);
    return at(next).givingUp(new Missed(missed == null ? 1 : missed.count() + 1, dueTimes));
  }

  NextRun asBacklog(boolean backlog) {
    return new NextRun(due, startAt, deadline, backlog, missed);
  }

  NextRun notBefore(Instant earliest) {
    return new NextRun(due, Times.max(startAt, earliest), deadline, isBacklog, missed);
  }

  NextRun givingUp(@Nullable Missed runs) {
    return new NextRun(due, startAt, deadline, isBacklog, runs);
  }

  NextRun shifted(Duration by) {
    return new NextRun(due.plus(by), startAt.plus(by), deadline.plus(by), isBacklog, missed);
  }
}
