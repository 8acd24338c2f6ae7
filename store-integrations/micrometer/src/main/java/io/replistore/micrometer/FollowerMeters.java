package io.replistore.micrometer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MembershipListener;
import io.replistore.api.internal.MetricsCache;
import io.replistore.api.internal.MetricsCache.Reading;
import io.replistore.micrometer.internal.Meters;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Replication lag: one meter for each other member, while it belongs to the cluster. */
final class FollowerMeters implements MembershipListener {
  private final MemberId self;
  private final MetricsCache metrics;
  private final MeterRegistry registry;
  private final Tags tags;

  /** Only used by the listener, which is never called concurrently. */
  private final Map<MemberId, Meter> meters = new HashMap<>();

  FollowerMeters(MemberId self, MetricsCache metrics, MeterRegistry registry, Tags tags) {
    this.self = self;
    this.metrics = metrics;
    this.registry = registry;
    this.tags = tags;
  }

  @Override
  public synchronized void onMembersChanged(List<Member> members) {
    Set<MemberId> others =
        members.stream().map(Member::id).filter(id -> !id.equals(self)).collect(Collectors.toSet());
    others.forEach(id -> meters.computeIfAbsent(id, this::register));
    Set<MemberId> gone = new HashSet<>(meters.keySet());
    gone.removeAll(others);
    gone.forEach(id -> registry.remove(Objects.requireNonNull(meters.remove(id))));
  }

  private Meter register(MemberId follower) {
    Tags all = tags.and("follower", follower.name());
    Meters.remove(registry, "replistore.raft.follower.lag", all);
    return Gauge.builder("replistore.raft.follower.lag", metrics, f -> f.now(r -> lag(r, follower)))
        .description(
            "on the leader, the member's replication lag in log entries; 0 on other members")
        .tags(all)
        .register(registry);
  }

  private static double lag(Reading reading, MemberId follower) {
    return reading.metrics().followerLags().getOrDefault(follower, 0L);
  }
}
