package io.replistore.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * How late the next run of each job is. Unlike the age of a success, it needs no threshold per job.
 */
final class OverdueJobMeters {
  static final int JOBS_MAX = 1_000;
  private static final String NAME = "replistore.job.overdue";

  /** The jobs beyond the limit. It always exists, so that a scrape starts the first reading. */
  private static final String OTHER = "other";

  private final Supplier<Admin> admin;
  private final MeterRegistry registry;
  private final Tags tags;
  private final BackgroundReading<Map<String, Double>> reading;

  /** Only readings use it. */
  private Set<String> registered = Set.of(OTHER);

  OverdueJobMeters(
      Supplier<Admin> admin, BackgroundReading.Context context, MeterRegistry registry, Tags tags) {
    this.admin = admin;
    this.registry = registry;
    this.tags = tags;
    this.reading = new BackgroundReading<>("jobs", this::read, context);
  }

  void bind() {
    // The jobs of a store that this one replaces may no longer exist.
    registry.find(NAME).meters().forEach(old -> remove(String.valueOf(old.getId().getTag("name"))));
    register(OTHER);
  }

  private Map<String, Double> read() {
    Instant now = Instant.now();
    Map<String, Double> seconds = new HashMap<>(Map.of(OTHER, 0.0));
    Pages.<JobSummary>stream(page -> admin.get().jobs(page))
        .forEach(
            job -> {
              double late =
                  (double)
                      Math.max(
                          0, now.getEpochSecond() - job.nextRun().orElse(now).getEpochSecond());
              if (seconds.size() <= JOBS_MAX || seconds.containsKey(job.name())) {
                // A job that has moved to another election or group leaves its old record behind.
                seconds.merge(job.name(), late, Math::min);
              } else {
                seconds.merge(OTHER, late, Math::max);
              }
            });
    registered.stream().filter(name -> !seconds.containsKey(name)).forEach(this::remove);
    seconds.keySet().stream().filter(name -> !registered.contains(name)).forEach(this::register);
    registered = seconds.keySet();
    return seconds;
  }

  private void register(String name) {
    remove(name);
    TimeGauge.builder(
            NAME, () -> reading.get(all -> all.getOrDefault(name, Double.NaN)), TimeUnit.SECONDS)
        .description("time since the job's next run was due; 0 until then")
        .tags(tags.and("name", name))
        .register(registry);
  }

  private void remove(String name) {
    Meters.remove(registry, NAME, tags.and("name", name));
  }
}
