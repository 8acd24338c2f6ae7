package io.replistore.core.internal.recipes.job;

import io.replistore.api.admin.JobSummary.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The runs of one partition that have not succeeded, and the progress of their repair. Stored as
 * {@code RERUN;running|idle[,CRASHES][;SERIES]...}. Release 0.5.0 reads any second field but {@code
 * running} as idle.
 *
 * @param series ordered by their latest due time; the oldest beyond {@link #SERIES_MAX} are dropped
 * @param rerun the revision of the latest {@link RerunRequest} that was started
 * @param isRerunning whether that run has yet to end
 * @param crashes how many attempts at the last due time never recorded their end
 */
public record Failures(List<FailureSeries> series, long rerun, boolean isRerunning, int crashes) {
  public static final Failures NONE = new Failures(List.of(), 0, false, 0);

  /** Each takes about 80 bytes of a record that is written twice per run. */
  static final int SERIES_MAX = 8;

  public Failures {
    if (series.size() > SERIES_MAX) {
      // What the views show as one series must take one place, or runs would vanish from a short
      // list.
      series = FailureSeries.joined(series);
    }
    series =
        series.stream()
            .sorted(Comparator.comparingLong(FailureSeries::last))
            .skip(Math.max(0, series.size() - SERIES_MAX))
            .toList();
  }

  boolean contains(Instant due) {
    return series.stream().anyMatch(one -> one.contains(due.toEpochMilli()));
  }

  /** Whether this partition has yet to start the run for {@code request}. */
  public boolean awaits(RerunRequest request) {
    return request.revision() > rerun && contains(request.due());
  }

  boolean isRunning(RerunRequest request) {
    return isRerunning && request.revision() == rerun;
  }

  public Failures withRerun(long revision, boolean running) {
    return new Failures(series, revision, running, crashes);
  }

  Failures withCrashes(int count) {
    return new Failures(series, rerun, isRerunning, count);
  }

  /** The failures that no dismissal covers. Only for views, because cuts can exceed the limit. */
  Stream<FailureSeries> except(List<Dismissal> dismissals) {
    List<FailureSeries> rest = series;
    for (Dismissal dismissal : dismissals) {
      rest = rest.stream().flatMap(part -> part.without(dismissal).stream()).toList();
    }
    return rest.stream();
  }

  /** Replaces what is known about the due time of a run that has ended. */
  public Failures after(LastRun run) {
    List<FailureSeries> rest = new ArrayList<>();
    series.forEach(one -> rest.addAll(one.without(run.due().toEpochMilli())));
    if (run.outcome() != Outcome.SUCCEEDED) {
      append(rest, run);
    }
    return new Failures(rest, rerun, isRerunning, crashes);
  }

  /** Adds due times, in ascending order. An interrupted run among them keeps its details. */
  public Failures withMissed(List<Instant> dueTimes, String instance) {
    List<FailureSeries> all = new ArrayList<>(series);
    for (Instant due : dueTimes) {
      if (!contains(due)) {
        append(all, new LastRun(due, null, null, Outcome.MISSED, instance));
      }
    }
    return new Failures(all, rerun, isRerunning, crashes);
  }

  /** Extends the series before {@code run} if possible, so that failed reruns stay one series. */
  private static void append(List<FailureSeries> all, LastRun run) {
    int before = all.size() - 1;
    while (before >= 0 && all.get(before).last() > run.due().toEpochMilli()) {
      before--;
    }
    Optional<FailureSeries> longer = before < 0 ? Optional.empty() : all.get(before).extended(run);
    if (longer.isPresent()) {
      all.set(before, longer.get());
    } else {
      all.add(before + 1, FailureSeries.of(run));
    }
  }

  String encode() {
    StringJoiner text = new StringJoiner(";");
    text.add(Long.toString(rerun));
    text.add(isRerunning ? "running" : crashes == 0 ? "idle" : "idle," + crashes);
    series.forEach(one -> text.add(one.encode()));
    return text.toString();
  }

  static Failures decode(String text) {
    String[] field = text.split(";", -1);
    String state = field.length > 1 ? field[1] : "";
    return new Failures(
        Stream.of(field).skip(2).map(FailureSeries::decode).toList(),
        Long.parseLong(field[0]),
        state.equals("running"),
        state.startsWith("idle,") ? Integer.parseInt(state.substring("idle,".length())) : 0);
  }
}
