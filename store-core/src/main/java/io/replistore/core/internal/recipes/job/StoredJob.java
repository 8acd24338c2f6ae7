package io.replistore.core.internal.recipes.job;

import io.replistore.api.KeyValue;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.internal.job.JobFailures;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The keys of one job, decoded.
 *
 * @param count its number of partitions
 * @param records by partition; those left from a larger count are omitted
 * @param requests oldest first
 */
public record StoredJob(
    int count,
    Map<Integer, JobRecord> records,
    List<RerunRequest> requests,
    List<Dismissal> dismissals) {
  private static final Comparator<JobSummary.Run> BY_OUTCOME =
      Comparator.comparing(JobSummary.Run::outcome);
  private static final Comparator<JobSummary.Run> BY_DUE =
      Comparator.comparing(JobSummary.Run::due);

  public StoredJob {
    records = Collections.unmodifiableMap(new TreeMap<>(records).headMap(count));
  }

  /** Ignores unknown keys and values. The newest owner determines the count. */
  public static StoredJob of(Stream<KeyValue> keys) {
    Map<Integer, KeyValue> written = new TreeMap<>();
    Optional<KeyValue> origin = Optional.empty();
    List<RerunRequest> requests = new ArrayList<>();
    List<Dismissal> dismissals = new ArrayList<>();
    for (KeyValue stored : keys.toList()) {
      Matcher key = JobKeys.KEY.matcher(stored.key().utf8());
      if (!key.matches()) {
        continue;
      }
      if (key.group("due") != null) {
        requests.add(
            new RerunRequest(
                stored.key(), Times.time(key.group("due")), stored.modRevision().value()));
      } else if (key.group("from") != null) {
        dismissals.add(
            new Dismissal(
                stored.key(),
                Long.parseLong(key.group("from")),
                Long.parseLong(key.group("to")),
                stored.modRevision().value()));
      } else if (key.group("origin") != null) {
        origin = Optional.of(stored);
      } else {
        written.put(Integer.parseInt(key.group("partition")), stored);
      }
    }
    requests.sort(Comparator.comparingLong(RerunRequest::revision));
    long since = origin.map(stored -> stored.modRevision().value()).orElse(0L);
    Map<Integer, JobRecord> records = new TreeMap<>();
    written.forEach((partition, stored) ->
        JobRecord.decode(stored.value())
            .filter(record -> stored.modRevision().value() >= since)
            .ifPresent(record -> records.put(partition, record)));
    Optional<JobRecord> inherited = origin.map(KeyValue::value).flatMap(JobRecord::decode);
    int count =
        Stream.concat(records.values().stream(), inherited.stream())
            .max(Comparator.comparingLong(JobRecord::token))
            .map(JobRecord::partitions)
            .orElse(0);
    inherited
        .filter(record -> record.partitions() == count && count <= PartitionGroup.COUNT_MAX)
        .ifPresent(
            record -> IntStream.range(0, count).forEach(i -> records.putIfAbsent(i, record)));
    return new StoredJob(count, records, requests, dismissals);
  }

  /** Whether a partition has yet to start or to finish its run for {@code request}. */
  public boolean isPending(RerunRequest request) {
    long due = request.due().toEpochMilli();
    boolean isOpen = openSeries().anyMatch(series -> series.contains(due));
    return records.values().stream()
        .map(JobRecord::failures)
        .anyMatch(failures -> (isOpen && failures.awaits(request)) || failures.isRunning(request));
  }

  /** The requests that a partition has yet to start, oldest first. */
  public List<RerunRequest> awaitedRequests() {
    return requests.stream()
        .filter(this::isPending)
        .filter(
            request -> records.values().stream().anyMatch(one -> one.failures().awaits(request)))
        .toList();
  }

  public boolean hasOpenFailures(int partition) {
    JobRecord record = records.get(partition);
    return record != null && record.failures().except(dismissals).findAny().isPresent();
  }

  /** The failures of all partitions that are neither repaired nor dismissed. */
  private Stream<FailureSeries> openSeries() {
    return records.values().stream().flatMap(record -> record.failures().except(dismissals));
  }

  /** The open failures from {@code from} through {@code to}. Partitions usually fail together. */
  private Stream<DueTimes> spans(long from, long to) {
    return openSeries().flatMap(series -> series.within(from, to).stream()).distinct();
  }

  /**
   * The first {@code limit} due times from {@code from} through {@code to} with an open failure.
   */
  List<Long> failedBetween(long from, long to, int limit) {
    TreeSet<Long> oldest = new TreeSet<>();
    for (DueTimes span : spans(from, to).toList()) {
      span.dueTimes().limit(limit).forEach(oldest::add);
      while (oldest.size() > limit) {
        oldest.pollLast();
      }
    }
    return List.copyOf(oldest);
  }

  /** The open failures from {@code from} through {@code to}, oldest first. */
  List<JobSummary.FailedRuns> failures(long from, long to) {
    return DueTimes.joined(spans(from, to)).stream().map(DueTimes::summary).toList();
  }

  /** The failures of {@code all} that this job's dismissals leave, as those of one partition. */
  public Failures openFailures(List<JobRecord> all, int crashes) {
    // Partitions usually fail together.
    Map<List<Long>, FailureSeries> series = new LinkedHashMap<>();
    all.stream()
        .flatMap(record -> record.failures().except(dismissals))
        .forEach(one -> series.putIfAbsent(List.of(one.first(), one.step(), one.last()), one));
    long started = all.stream().mapToLong(record -> record.failures().rerun()).max().orElse(0);
    // A request that only some partitions have started is still owed.
    long rerun =
        awaitedRequests().stream().mapToLong(one -> one.revision() - 1).reduce(started, Math::min);
    return new Failures(List.copyOf(series.values()), rerun, false, crashes);
  }

  /** Those that cover no failure any more. */
  public List<Dismissal> obsoleteDismissals() {
    return dismissals.stream()
        .filter(dismissal ->
            records.values().stream()
                .flatMap(record -> record.failures().series().stream())
                .allMatch(series -> series.within(dismissal.from(), dismissal.to()).isEmpty()))
        .toList();
  }

  /** Empty if {@code id} is not that of a job. */
  public Optional<JobSummary> summary(String id) {
    Matcher parts = JobKeys.ID.matcher(id);
    if (!parts.matches()) {
      return Optional.empty();
    }

    return Optional.of(
        new JobSummary(
            id,
            parts.group("name"),
            parts.group("scope"),
            parts.group("group") != null,
            lastRuns().min(BY_OUTCOME.thenComparing(BY_DUE)),
            lastFailure(),
            lastSuccess(),
            records.values().stream()
                .map(JobRecord::next)
                .filter(Times.NEVER::isAfter)
                .reduce(Times::min),
            failures(0, Times.NEVER.toEpochMilli())));
  }

  /** A failure that a success has followed raises no alert, so it must not hide a missed tick. */
  private Optional<JobSummary.Run> lastFailure() {
    Optional<JobSummary.Run> latest = failedRuns().min(BY_DUE.reversed().thenComparing(BY_OUTCOME));
    Instant success = lastSuccess().orElse(Instant.EPOCH);
    if (latest.filter(run -> run.due().isBefore(success)).isEmpty()) {
      return latest;
    }
    return failedRuns()
        .filter(run -> run.outcome() == JobSummary.Outcome.MISSED)
        .filter(run -> JobFailures.isRecent(run, success))
        .max(BY_DUE)
        .or(() -> latest);
  }

  /** The last run of each partition that has had one. */
  public Stream<JobSummary.Run> lastRuns() {
    return runs(record -> Stream.ofNullable(record.last()));
  }

  /** The latest run of each open series. */
  private Stream<JobSummary.Run> failedRuns() {
    return runs(record -> record.failures().except(dismissals).map(FailureSeries::latest));
  }

  private Stream<JobSummary.Run> runs(Function<JobRecord, Stream<LastRun>> select) {
    return records.entrySet().stream()
        .flatMap(entry -> select.apply(entry.getValue()).map(run -> run.summary(entry.getKey())));
  }

  /** The oldest of the latest successes of the partitions; empty until each has had one. */
  public Optional<Instant> lastSuccess() {
    List<Instant> successes =
        records.values().stream().map(JobRecord::lastSuccess).filter(Objects::nonNull).toList();
    return successes.size() < count ? Optional.empty() : successes.stream().reduce(Times::min);
  }
}
