package io.replistore.core.internal.recipes.job;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Equally spaced due times of failed runs, whatever their partition and instance.
 *
 * @param first in epoch milliseconds, like {@code last}
 * @param step positive; 1 for a single due time
 */
record DueTimes(long first, long step, long last, Outcome outcome) {
  /** Of those that start together, the longest comes first. */
  private static final Comparator<DueTimes> ORDER =
      Comparator.comparingLong(DueTimes::first)
          .thenComparing(DueTimes::outcome)
          .thenComparingLong(times -> -times.last());

  /** The same due times as few series, oldest first. */
  static List<DueTimes> joined(Stream<DueTimes> spans) {
    List<DueTimes> joined = new ArrayList<>();
    for (DueTimes span : spans.distinct().sorted(ORDER).toList()) {
      int last = joined.size() - 1;
      Optional<DueTimes> both = last < 0 ? Optional.empty() : joined.get(last).with(span);
      both.ifPresentOrElse(longer -> joined.set(last, longer), () -> joined.add(span));
    }
    return joined;
  }

  LongStream dueTimes() {
    return LongStream.iterate(first, due -> due <= last, due -> due + step);
  }

  /** Both as one series, if {@code later} overlaps or continues this one. */
  private Optional<DueTimes> with(DueTimes later) {
    long common = first < last ? step : later.first < later.last ? later.step : later.first - first;
    boolean continues =
        common > 0
            && outcome == later.outcome
            && (later.first == later.last || later.step == common)
            && (later.first - first) % common == 0
            && later.first <= last + common;
    return continues
        ? Optional.of(new DueTimes(first, common, Math.max(last, later.last), outcome))
        : Optional.empty();
  }

  JobSummary.FailedRuns summary() {
    return new JobSummary.FailedRuns(
        Instant.ofEpochMilli(first),
        Instant.ofEpochMilli(last),
        (last - first) / step + 1,
        outcome);
  }
}
