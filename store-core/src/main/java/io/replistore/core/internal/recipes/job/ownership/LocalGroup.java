package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.internal.job.LocalJobs;
import java.util.List;
import java.util.Map;

/** The current status of a partition group, for its meters. */
public record LocalGroup(Ownership ownership) implements LocalJobs.Group {
  /** The partition groups that {@code registry} has joined. */
  public static List<LocalJobs.Group> of(JobRegistry registry) {
    return registry.joined().stream()
        .filter(joined -> joined.scope().kind() == JobKind.PARTITIONS)
        .<LocalJobs.Group>map(LocalGroup::new)
        .toList();
  }

  @Override
  public String name() {
    return ownership.scope().name();
  }

  @Override
  public int owned() {
    return ownership.groupStatus().owned().size();
  }

  @Override
  public int unowned() {
    return ownership.groupStatus().unowned();
  }

  @Override
  public boolean isRejected() {
    return ownership.groupStatus().rejection() != null;
  }

  @Override
  public Map<String, Object> describe() {
    return ownership.groupStatus().describe();
  }
}
