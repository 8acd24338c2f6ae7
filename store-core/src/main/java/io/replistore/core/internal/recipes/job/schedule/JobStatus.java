package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.KeyValue;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.internal.job.LocalJobs;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.StoredJob;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.JobKind;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A job as any instance sees it. It reads this member's data, or that of a client's endpoint, so it
 * works without a quorum, and may then be stale. Thread-safe.
 */
public final class JobStatus implements LocalJobs.Job {

  private final JobSetup setup;
  private final Cadence cadence;
  private final InstantSource clock;
  private final PartitionSchedules partitions;
  private final JobEvents events;
  private final Instant started;
  private volatile List<KeyValue> stored = List.of();

  JobStatus(
      JobSetup setup,
      Cadence cadence,
      InstantSource clock,
      PartitionSchedules partitions,
      JobEvents events) {
    this.setup = setup;
    this.cadence = cadence;
    this.clock = clock;
    this.partitions = partitions;
    this.events = events;
    this.started = clock.instant();
  }

  @Override
  public String name() {
    return setup.name();
  }

  public JobEvents events() {
    return events;
  }

  @Override
  public Map<String, Long> runs() {
    Map<String, Long> runs = new LinkedHashMap<>();
    for (JobEvents.Count count : JobEvents.Count.values()) {
      runs.put(count.name().toLowerCase(Locale.ROOT), events.count(count));
    }
    return runs;
  }

  /** The age of the oldest partition's last success, or of its record if it has had none. */
  @Override
  public Duration successAge() {
    Map<Integer, JobRecord> records = read(() -> {}).records();
    Instant now = clock.instant();
    Instant oldest =
        records.values().stream()
            .map(record -> Objects.requireNonNullElse(record.lastSuccess(), record.created()))
            .reduce(records.size() < scope().count() ? Times.min(started, now) : now, Times::min);
    return Duration.between(oldest, now);
  }

  /** For the endpoint. Of several partitions, it shows the run that most needs attention. */
  @Override
  public Map<String, Object> describe() {
    Map<String, Object> job = new LinkedHashMap<>();
    job.put("id", setup.id());
    job.put(scope().kind().noun(), scope().name());
    job.put("schedule", cadence.toString());
    StoredJob known = read(() -> job.put("stale", true));
    JobSummary summary = known.summary(setup.id()).orElseThrow();
    summary.lastRun().ifPresent(run -> job.put("lastRun", describe(run)));
    summary.lastFailure().ifPresent(run -> job.put("lastFailure", describe(run)));
    if (summary.isPartitioned()) {
      job.put("outcomes", outcomes(known.lastRuns().toList()));
    }
    putTime(job, "lastSuccess", summary.lastSuccess().orElse(null));
    putTime(job, "nextRun", summary.nextRun().orElseGet(() -> cadence.after(clock.instant())));
    events.problem().ifPresent(problem -> job.put("problem", problem));
    return job;
  }

  private Map<String, Object> describe(JobSummary.Run last) {
    Map<String, Object> run = new LinkedHashMap<>();
    if (scope().kind() == JobKind.PARTITIONS) {
      run.put("partition", last.partition());
    }
    putTime(run, "due", last.due());
    run.put("instance", last.instance());
    putTime(run, "start", last.start().orElse(null));
    putTime(run, "end", last.end().orElse(null));
    run.put("outcome", last.outcome().name());
    return run;
  }

  private Map<String, Integer> outcomes(List<JobSummary.Run> runs) {
    Map<String, Integer> outcomes = new TreeMap<>();
    runs.forEach(run -> outcomes.merge(run.outcome().name(), 1, Integer::sum));
    if (runs.size() < scope().count()) {
      outcomes.put("NONE", scope().count() - runs.size());
    }
    return outcomes;
  }

  private static void putTime(Map<String, Object> target, String name, @Nullable Instant time) {
    if (time != null && time.isBefore(Times.NEVER)) {
      target.put(name, time.truncatedTo(ChronoUnit.MILLIS).toString());
    }
  }

  private JobScope scope() {
    return setup.ownership().scope();
  }

  private StoredJob read(Runnable ifStale) {
    CompletableFuture<?> read =
        Futures.of(() ->
                setup
                    .store()
                    .store()
                    .async()
                    .kv()
                    .range(partitions.keys().all(), RangeOptions::serializable))
            .thenAccept(range -> stored = range.keyValues());
    setup.store().awaitRead(read, ifStale);
    StoredJob found = StoredJob.of(stored.stream());
    Map<Integer, JobRecord> records = new TreeMap<>(found.records());
    IntStream.range(0, scope().count())
        .forEach(number -> partitions.own(number).ifPresent(own -> records.put(number, own)));
    return new StoredJob(scope().count(), records, List.of(), found.dismissals());
  }
}
