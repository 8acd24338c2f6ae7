package io.replistore.spring.internal.actuator;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.replistore.core.recipes.job.schedule.JobEvents;
import io.replistore.spring.internal.jobs.Jobs;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The counters and the gauge of each scheduled job. */
public final class JobMeters implements MeterBinder {
  private final Jobs jobs;
  private final Tags tags;

  public JobMeters(Jobs jobs, Tags tags) {
    this.jobs = jobs;
    this.tags = tags;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    jobs.forEachName(name -> bind(registry, name));
  }

  /** The tag is not called "job", which Prometheus uses for the scrape target. */
  private void bind(MeterRegistry registry, String name) {
    for (JobEvents.Count count : JobEvents.Count.values()) {
      FunctionCounter.builder(
              "replistore.job.runs",
              jobs,
              all -> all.status(name).map(job -> job.events().count(count)).orElse(0L))
          .description("Scheduled runs by their outcome on this instance")
          .tags(tags.and("name", name, "outcome", count.name().toLowerCase(Locale.ROOT)))
          .register(registry);
    }
    TimeGauge.builder(
            "replistore.job.success.age",
            jobs,
            TimeUnit.MILLISECONDS,
            all ->
                all.status(name)
                    .map(job -> (double) job.successAge().toMillis())
                    .orElse(Double.NaN))
        .description("Time since the job last succeeded on any instance")
        .tags(tags.and("name", name))
        .register(registry);
  }
}
