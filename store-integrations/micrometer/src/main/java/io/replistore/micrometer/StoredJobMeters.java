package io.replistore.micrometer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.internal.job.JobFailures;
import io.replistore.micrometer.internal.Meters;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** What the store has recorded of each job. Unlike counters, it outlives an instance. */
final class StoredJobMeters {
  static final int JOBS_MAX = 1_000;
  private static final String OVERDUE = "replistore.job.overdue";
  private static final String UNREPAIRED = "replistore.job.unrepaired";

  /** The jobs beyond the limit. It always exists, so that a scrape starts the first reading. */
  private static final String OTHER = "other";

  private record Values(long lateSeconds, int missed, int failed) {
    static final Values ZERO = new Values(0, 0, 0);

    static Values of(JobSummary job, Instant now) {
      long late = Math.max(0, now.getEpochSecond() - job.nextRun().orElse(now).getEpochSecond());
      return JobFailures.toAlert(job, now)
          .map(run ->
              run.outcome() == JobSummary.Outcome.MISSED
                  ? new Values(late, 1, 0)
                  : new Values(late, 0, 1))
          .orElse(new Values(late, 0, 0));
    }

    Values worst(Values other) {
      return new Values(
          Math.max(lateSeconds, other.lateSeconds),
          Math.max(missed, other.missed),
          Math.max(failed, other.failed));
    }

    /** A job that has moved to another election or group leaves a record that becomes overdue. */
    Values current(Values other) {
      if (lateSeconds == other.lateSeconds) {
        return worst(other);
      }
      return lateSeconds < other.lateSeconds ? this : other;
    }
  }

  private final Supplier<Admin> admin;
  private final MeterRegistry registry;
  private final Tags tags;
  private final BackgroundReading<Map<String, Values>> reading;

  /** Only readings use it. */
  private Set<String> registered = Set.of(OTHER);

  StoredJobMeters(
      Supplier<Admin> admin, BackgroundReading.Context context, MeterRegistry registry, Tags tags) {
    this.admin = admin;
    this.registry = registry;
    this.tags = tags;
    this.reading = new BackgroundReading<>("jobs", this::read, context);
  }

  void bind() {
    // The jobs of a store that this one replaces may no longer exist.
    registry
        .find(OVERDUE)
        .meters()
        .forEach(old -> remove(String.valueOf(old.getId().getTag("name"))));
    register(OTHER);
  }

  private Map<String, Values> read() {
    Instant now = Instant.now();
    Map<String, Values> values = new HashMap<>(Map.of(OTHER, Values.ZERO));
    Pages.<JobSummary>stream(page -> admin.get().jobs(page))
        .forEach(job -> {
          if (values.size() <= JOBS_MAX || values.containsKey(job.name())) {
            values.merge(job.name(), Values.of(job, now), Values::current);
          } else {
            values.merge(OTHER, Values.of(job, now), Values::worst);
          }
        });
    registered.stream().filter(name -> !values.containsKey(name)).forEach(this::remove);
    values.keySet().stream().filter(name -> !registered.contains(name)).forEach(this::register);
    registered = values.keySet();
    return values;
  }

  private void register(String name) {
    remove(name);
    TimeGauge.builder(OVERDUE, () -> value(name, Values::lateSeconds), TimeUnit.SECONDS)
        .description("time since the job's next run was due; 0 until then")
        .tags(tags.and("name", name))
        .register(registry);
    unrepaired(name, "missed", Values::missed);
    unrepaired(name, "failed", Values::failed);
  }

  private void unrepaired(String name, String outcome, ToDoubleFunction<Values> metric) {
    Gauge.builder(UNREPAIRED, () -> value(name, metric))
        .description("1 for up to a day after a missed run, or a failure without a later success")
        .tags(tags.and("name", name, "outcome", outcome))
        .register(registry);
  }

  private double value(String name, ToDoubleFunction<Values> metric) {
    return reading.get(
        all -> Optional.ofNullable(all.get(name)).map(metric::applyAsDouble).orElse(Double.NaN));
  }

  private void remove(String name) {
    Meters.remove(registry, OVERDUE, tags.and("name", name));
    Meters.remove(registry, UNREPAIRED, tags.and("name", name, "outcome", "missed"));
    Meters.remove(registry, UNREPAIRED, tags.and("name", name, "outcome", "failed"));
  }
}
