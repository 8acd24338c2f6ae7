package io.replistore.core.internal.common.health;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberReport;
import java.util.List;

/** What health listeners are notified of. */
public record HealthSnapshot(ClusterHealth cluster, boolean isReady) {
  /** Whether the two differ in numbers at most, so that listeners need not be called. */
  public boolean isSameAs(HealthSnapshot other) {
    return withoutNumbers().equals(other.withoutNumbers());
  }

  private List<Object> withoutNumbers() {
    return List.of(
        isReady,
        cluster.term(),
        cluster.leader(),
        cluster.leaderAbsence(),
        cluster.members().stream()
            .map(member ->
                List.of(
                    member.member(), member.condition(), member.report().map(MemberReport::alarms)))
            .toList());
  }
}
