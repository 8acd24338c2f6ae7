package io.replistore.micrometer.internal;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.job.LocalJobs;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The meters of the jobs that this instance schedules, and of their partition groups. They exist
 * only while the job does, because the alert rules ignore a job that no instance reports.
 */
public final class JobMeters implements MeterBinder, AutoCloseable {
  private final LocalJobs jobs;
  private final Tags tags;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  public JobMeters(LocalJobs jobs, Tags tags) {
    this.jobs = jobs;
    this.tags = tags;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    BoundJobs bound = new BoundJobs(jobs, registry, tags);
    subscriptions.add(jobs.onChange(bound::update));
    subscriptions.add(bound);
    bound.update();
  }

  /** Removes the meters. */
  @Override
  public void close() {
    subscriptions.forEach(Subscription::close);
  }
}
