package io.replistore.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.replistore.api.backup.BackupStatus;
import io.replistore.micrometer.MetricsCache.Reading;
import io.replistore.micrometer.internal.Meters;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Metrics of scheduled backups. */
final class BackupMeters {
  private final MetricsCache metrics;
  private final Tags tags;

  BackupMeters(MetricsCache metrics, Tags tags) {
    this.metrics = metrics;
    this.tags = tags;
  }

  void bindTo(MeterRegistry registry) {
    Meters.remove(registry, "replistore.backup.age", tags);
    TimeGauge.builder(
            "replistore.backup.age", metrics, TimeUnit.SECONDS, f -> f.now(BackupMeters::age))
        .description("on the leader, time since the newest backup started")
        .tags(tags)
        .register(registry);
    count(registry, "made", BackupStatus::made);
    count(registry, "failed", BackupStatus::failed);
  }

  private void count(MeterRegistry registry, String result, ToLongFunction<BackupStatus> number) {
    Meters.remove(registry, "replistore.backups", tags.and("result", result));
    FunctionCounter.builder(
            "replistore.backups",
            metrics,
            f -> f.total(r -> r.backups().stream().mapToLong(number).sum()))
        .description("scheduled backups of this member")
        .tags(tags.and("result", result))
        .register(registry);
  }

  /** With several schedules, the age for the one whose newest backup is the oldest. */
  private static double age(Reading reading) {
    return reading.backups().stream()
        .filter(BackupStatus::isInCharge)
        .flatMap(status -> status.newest().stream())
        .mapToDouble(newest -> Duration.between(newest, Instant.now()).toSeconds())
        .max()
        .orElse(Double.NaN);
  }
}
