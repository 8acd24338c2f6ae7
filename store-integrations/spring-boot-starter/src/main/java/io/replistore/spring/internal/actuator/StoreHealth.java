package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.recipes.job.ownership.GroupStatus;
import io.replistore.spring.internal.config.StorePropertySource;
import io.replistore.spring.internal.jobs.Jobs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The health of this member. It contacts no other member, so it never blocks.
 *
 * @param status the Spring Boot status code
 * @param details the human-readable details
 */
public record StoreHealth(String status, Map<String, Object> details) {
  /** Whether a restart would help: down only if the member has stopped itself. */
  public static StoreHealth liveness(ReplicatedStore store) {
    return of(store, health -> "UP");
  }

  /** Readiness, as defined by {@link io.replistore.api.cluster.Cluster#isReady}. */
  public static StoreHealth readiness(ReplicatedStore store) {
    return of(store, health -> health.ready() ? "UP" : "OUT_OF_SERVICE");
  }

  /**
   * Whether the member needs attention. Spring Boot excludes an unknown status from the aggregate,
   * so a full store does not take all instances out of service at once.
   */
  public static StoreHealth overall(ReplicatedStore store) {
    return of(store, health -> health.healthy() ? "UP" : "DEGRADED");
  }

  /** Adds the application's partition groups, and the problems of its jobs. */
  public StoreHealth with(Jobs jobs) {
    Map<String, GroupStatus> groups = jobs.groupStatuses();
    List<String> problems = jobs.problems();
    Map<String, Object> all = new LinkedHashMap<>(details);
    if (!groups.isEmpty()) {
      Map<String, Object> summaries = new LinkedHashMap<>();
      groups.forEach((name, group) -> summaries.put(name, group.summary()));
      all.put("partitions", summaries);
    }
    if (!problems.isEmpty()) {
      all.put("jobs", problems);
    }
    boolean needsAttention =
        !problems.isEmpty()
            || groups.values().stream().anyMatch(group -> group.rejection() != null);
    return new StoreHealth(needsAttention && status.equals("UP") ? "DEGRADED" : status, all);
  }

  /** Adds the stored properties that have not reached all beans. */
  public StoreHealth withProperties(@Nullable StorePropertySource source) {
    StorePropertySource.Staleness stale = source == null ? null : source.staleness();
    if (stale == null || stale.names().isEmpty()) {
      return this;
    }
    Map<String, Object> all = new LinkedHashMap<>(details);
    all.put("staleProperties", stale.names());
    return new StoreHealth(
        stale.needsAttention() && status.equals("UP") ? "DEGRADED" : status, all);
  }

  private static StoreHealth of(ReplicatedStore store, Function<LocalHealth, String> unlessFailed) {
    Map<String, Object> details = new LinkedHashMap<>();
    try {
      StoreStatus status = store.status();
      details.put("member", status.member().name());
      details.put("role", status.role().name());
      details.put("leader", status.leader().map(MemberId::name).orElse("unknown"));
      details.put("revision", status.revision().value());
      details.put("alarms", status.alarms());
      Set<Bytes> rejected = store.monitoring().rejectedConfigurations().keySet();
      if (!rejected.isEmpty()) {
        details.put("rejectedConfigurations", rejected.stream().map(Bytes::utf8).toList());
      }
      LocalHealth health = store.cluster().localHealth();
      details.put("state", health.state());
      if (!health.reason().isEmpty()) {
        details.put("reason", health.reason());
      }
      store
          .cluster()
          .rollbackWindow()
          .ifPresent(window -> details.put("rollbackWindow", window.describe()));
      if (status.failure().isEmpty()) {
        return new StoreHealth(unlessFailed.apply(health), details);
      }
      details.put("failure", StoreException.describe(status.failure().get()));
    } catch (StoreException e) {
      details.put("failure", StoreException.describe(e));
    }
    return new StoreHealth("DOWN", details);
  }
}
