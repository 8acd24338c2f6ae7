package io.replistore.spring.internal.actuator;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.replistore.core.recipes.job.ownership.GroupStatus;
import io.replistore.core.recipes.job.ownership.JobRegistry;
import java.util.function.ToIntFunction;

/** The gauges of each partition group. */
public final class PartitionMeters implements MeterBinder {
  private final JobRegistry groups;
  private final Tags tags;

  public PartitionMeters(JobRegistry groups, Tags tags) {
    this.groups = groups;
    this.tags = tags;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    bind(registry, "owned", "Partitions that this instance owns", group -> group.owned().size());
    bind(registry, "unowned", "Partitions without an owner", GroupStatus::unowned);
    bind(
        registry,
        "rejected",
        "1 while this instance cannot take its share",
        group -> group.rejection() == null ? 0 : 1);
  }

  private void bind(
      MeterRegistry registry, String name, String description, ToIntFunction<GroupStatus> value) {
    groups.forEachJoined(
        group ->
            Gauge.builder(
                    "replistore.partitions." + name, () -> value.applyAsInt(group.groupStatus()))
                .description(description)
                .tags(tags.and("group", group.scope().name()))
                .register(registry));
  }
}
