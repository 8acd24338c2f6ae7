package io.replistore.examples.orders.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Locale;
import java.util.NavigableMap;

/**
 * One resource during a run.
 *
 * @param warmUp how long it may grow
 * @param growthMax by what factor it may differ afterwards. Steady growth from zero gives 2.3
 */
record Curve(String name, NavigableMap<Instant, Double> points, Duration warmUp, double growthMax) {
  /** Compares the medians of the second and the last quarter, which have the same incidents. */
  void judge(Timeline.Span run, Verdict verdict) {
    Duration quarter = Duration.between(run.from(), run.to()).dividedBy(4);
    double early = median(run.from().plus(quarter), quarter);
    double late = median(run.to().minus(quarter), quarter);
    String figure =
        String.format(
            Locale.ROOT,
            "%s: %.0f in the second quarter, %.0f in the last, max %.0f",
            name,
            early,
            late,
            max());
    boolean isJudged = quarter.compareTo(warmUp) >= 0;
    verdict.report(
        isJudged
            ? figure
            : figure + "; not judged in under " + 4 * warmUp.toMinutes() + " minutes");
    boolean isLevel = late <= growthMax * early; // false without samples
    if (isJudged && !isLevel) {
      verdict.fail("a resource does not level off", figure);
    }
  }

  double max() {
    return points.isEmpty() ? Double.NaN : Collections.max(points.values());
  }

  private double median(Instant from, Duration length) {
    Collection<Double> values = points.subMap(from, from.plus(length)).values();
    return values.stream().sorted().skip(values.size() / 2).findFirst().orElse(Double.NaN);
  }
}
