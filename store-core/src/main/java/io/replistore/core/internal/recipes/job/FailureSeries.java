package io.replistore.core.internal.recipes.job;

import static io.replistore.core.internal.recipes.job.Times.text;
import static io.replistore.core.internal.recipes.job.Times.time;
import static io.replistore.core.internal.recipes.job.Times.timeOrNull;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.admin.JobSummary.Outcome;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Unsuccessful runs at equal distances, so that a long outage needs no more space than one run.
 * Stored as {@code FIRST,STEP,DUE,START,END,OUTCOME,INSTANCE}.
 *
 * @param first the earliest due time, in epoch milliseconds
 * @param step the milliseconds between due times; positive
 * @param latest the others share its outcome, and its instance unless series were {@link #joined}
 */
record FailureSeries(long first, long step, LastRun latest) {
  static FailureSeries of(LastRun run) {
    return new FailureSeries(run.due().toEpochMilli(), 1, run);
  }

  /** Joins those that overlap or continue each other, whatever their instances. */
  static List<FailureSeries> joined(List<FailureSeries> all) {
    return DueTimes.joined(all.stream().map(FailureSeries::dueTimes)).stream()
        .map(span -> new FailureSeries(span.first(), span.step(), latestOf(span, all)))
        .toList();
  }

  private static LastRun latestOf(DueTimes span, List<FailureSeries> all) {
    return all.stream()
        .filter(one -> one.last() == span.last() && one.latest.outcome() == span.outcome())
        .findFirst()
        .orElseThrow()
        .latest;
  }

  private DueTimes dueTimes() {
    return new DueTimes(first, first == last() ? 1 : step, last(), latest.outcome());
  }

  long last() {
    return latest.due().toEpochMilli();
  }

  boolean contains(long due) {
    return first <= due && due <= last() && (due - first) % step == 0;
  }

  /** Empty if {@code run} does not continue this series. */
  Optional<FailureSeries> extended(LastRun run) {
    long distance = run.due().toEpochMilli() - last();
    boolean continues =
        distance > 0
            && (first == last() || distance == step)
            && run.outcome() == latest.outcome()
            && run.instance().equals(latest.instance());
    return continues ? Optional.of(new FailureSeries(first, distance, run)) : Optional.empty();
  }

  /** Its due times from {@code from} through {@code to}; empty if there are none. */
  Optional<DueTimes> within(long from, long to) {
    long start = firstFrom(from);
    long end = firstFrom(Math.min(to, last()) + 1) - step;
    return start > end
        ? Optional.empty()
        : Optional.of(new DueTimes(start, start == end ? 1 : step, end, latest.outcome()));
  }

  /** The first due time that is not before {@code time}, if this series went on forever. */
  private long firstFrom(long time) {
    return time <= first ? first : time + Math.floorMod(first - time, step);
  }

  List<FailureSeries> without(long due) {
    return without(due, due);
  }

  List<FailureSeries> without(Dismissal dismissal) {
    return without(dismissal.from(), dismissal.to());
  }

  private List<FailureSeries> without(long from, long to) {
    long firstCut = firstFrom(from);
    if (firstCut > Math.min(to, last())) {
      return List.of(this);
    }
    List<FailureSeries> rest = new ArrayList<>();
    if (first < firstCut) {
      Instant before = Instant.ofEpochMilli(firstCut - step);
      rest.add(
          new FailureSeries(
              first, step, new LastRun(before, null, null, latest.outcome(), latest.instance())));
    }
    if (to < last()) {
      rest.add(new FailureSeries(firstFrom(to + 1), step, latest));
    }
    return List.copyOf(rest);
  }

  String encode() {
    return String.join(
        ",",
        Long.toString(first),
        Long.toString(step),
        text(latest.due()),
        text(latest.start()),
        text(latest.end()),
        latest.outcome().name(),
        URLEncoder.encode(latest.instance(), UTF_8));
  }

  static FailureSeries decode(String text) {
    String[] field = text.split(",", -1);
    if (field.length != 7 || Long.parseLong(field[1]) < 1) {
      throw new IllegalArgumentException("not a series of failures");
    }
    return new FailureSeries(
        time(field[0]).toEpochMilli(),
        Long.parseLong(field[1]),
        new LastRun(
            time(field[2]),
            timeOrNull(field[3]),
            timeOrNull(field[4]),
            Outcome.valueOf(field[5]),
            URLDecoder.decode(field[6], UTF_8)));
  }
}
