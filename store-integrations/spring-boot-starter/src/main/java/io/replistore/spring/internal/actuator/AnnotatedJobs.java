package io.replistore.spring.internal.actuator;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.job.LocalJobs;
import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import io.replistore.core.internal.recipes.job.ownership.LocalGroup;
import io.replistore.spring.internal.jobs.Jobs;
import java.util.List;

/** The jobs and partition groups of the annotations, for their meters. */
public record AnnotatedJobs(Jobs scheduled, JobRegistry partitions) implements LocalJobs {
  @Override
  public List<Job> jobs() {
    return List.copyOf(scheduled.statuses());
  }

  @Override
  public List<Group> groups() {
    return LocalGroup.of(partitions);
  }

  /** The listener stays registered for the groups, which end with the application context. */
  @Override
  public Subscription onChange(Runnable listener) {
    partitions.forEachJoined(group -> listener.run());
    return scheduled.onChange(listener);
  }
}
