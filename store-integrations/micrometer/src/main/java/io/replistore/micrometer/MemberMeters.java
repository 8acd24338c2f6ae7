package io.replistore.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.micrometer.MetricsCache.Reading;
import java.util.function.ToDoubleFunction;

/** Meters of a member's local state. */
final class MemberMeters {
  private final MetricsCache metrics;
  private final Tags tags;

  MemberMeters(MetricsCache metrics, Tags tags) {
    this.metrics = metrics;
    this.tags = tags;
  }

  void bindTo(MeterRegistry registry) {
    bindRaft(registry);
    bindArrangement(registry);
    bindHealth(registry);
    bindData(registry);
    bindClients(registry);
    new BackupMeters(metrics, tags).bindTo(registry);
  }

  private void bindRaft(MeterRegistry registry) {
    gauge(
        registry,
        "raft.leader",
        "1 if this member is the leader",
        r -> flag(r.status().isLeader()));
    gauge(
        registry,
        "raft.leader.known",
        "1 if this member knows a leader",
        r -> flag(r.status().leader().isPresent()));
    gauge(registry, "raft.term", "the Raft term", r -> r.status().term().value());
    count(
        registry,
        "raft.leader.changes",
        "leader changes seen by this member",
        tags,
        r -> r.metrics().leaderChanges());
    gauge(
        registry,
        "raft.apply.lag",
        "committed entries that this member has not applied yet",
        r -> r.metrics().commitIndex() - r.metrics().appliedIndex());
    count(
        registry,
        "raft.entries.applied",
        "log entries applied by this member",
        tags,
        r -> r.metrics().appliedEntries());
    traffic(registry, "sent", PeerTraffic::sentBytes);
    traffic(registry, "received", PeerTraffic::receivedBytes);
    snapshots(registry, "made", StoreMetrics.Snapshots::made);
    snapshots(registry, "failed", StoreMetrics.Snapshots::failed);
    snapshots(registry, "installed", StoreMetrics.Snapshots::installed);
    gauge(
        registry,
        "failed",
        "1 if this member has stopped after a failure",
        r -> flag(r.status().failure().isPresent()));
    count(
        registry,
        "repairs",
        "how often this member has replaced its data with a fresh copy",
        tags,
        Reading::repairs);
  }

  private void bindArrangement(MeterRegistry registry) {
    ofLeader(
        registry,
        "voters",
        "on the leader, the number of voters",
        now -> now.members().stream().filter(Member::voter).count());
    ofLeader(
        registry,
        "voters.wanted",
        "on the leader, the target number of voters; 0 if autopilot is off",
        now -> now.votersWanted().orElse(0));
    ofLeader(
        registry,
        "voters.spare",
        "on the leader, how many voters can fail without quorum loss",
        Arrangement::canLose);
    ofLeader(
        registry,
        "learners",
        "on the leader, the number of learners",
        now -> now.members().stream().filter(member -> !member.voter()).count());
    ofLeader(
        registry,
        "members.waiting",
        "on the leader, instances waiting to join",
        now -> now.waiting().size());
  }

  private void bindHealth(MeterRegistry registry) {
    gauge(registry, "ready", "1 if this member is ready", r -> flag(r.health().ready()));
    gauge(
        registry,
        "healthy",
        "1 if this member serves and has no critical alarm",
        r -> flag(r.health().healthy()));
    new CertificateMeters(metrics, tags).bindTo(registry);
    for (Alarm alarm : Alarm.values()) {
      gauge(
          registry,
          "alarm",
          "1 if this member reports the alarm",
          tags.and("alarm", TimingMeters.lower(alarm)),
          r -> flag(r.status().alarms().contains(alarm)));
    }
  }

  private void ofLeader(
      MeterRegistry registry,
      String name,
      String description,
      ToDoubleFunction<Arrangement> number) {
    gauge(
        registry,
        name,
        description,
        r -> r.arrangement().map(number::applyAsDouble).orElse(Double.NaN));
  }

  private void traffic(
      MeterRegistry registry, String direction, ToDoubleFunction<PeerTraffic> number) {
    Meters.remove(registry, name("raft.traffic"), tags.and("direction", direction));
    FunctionCounter.builder(
            name("raft.traffic"), metrics, f -> f.total(r -> number.applyAsDouble(r.traffic())))
        .description("peer traffic of this member")
        .baseUnit(BaseUnits.BYTES)
        .tags(tags.and("direction", direction))
        .register(registry);
  }

  private void snapshots(
      MeterRegistry registry, String result, ToDoubleFunction<StoreMetrics.Snapshots> number) {
    count(
        registry,
        "raft.snapshots",
        "snapshots of this member",
        tags.and("result", result),
        r -> number.applyAsDouble(r.metrics().snapshots()));
  }

  private void bindData(MeterRegistry registry) {
    gauge(registry, "revision", "the current revision", r -> r.status().revision().value());
    applied(registry, "put", Reading::puts);
    applied(registry, "delete", Reading::deletes);
    bytes(registry, "data.size", "data size, as counted against the quota", StoreStatus::liveBytes);
    bytes(registry, "data.quota", "the quota; 0 if there is none", StoreStatus::quotaBytes);
    bytes(
        registry,
        "storage.size",
        "data size on disk, excluding the log and snapshots",
        status -> status.storageBytes().orElse(0));
    Meters.remove(registry, name("log.size"), tags);
    Gauge.builder(name("log.size"), metrics, f -> f.now(r -> r.metrics().log().bytes()))
        .description("log size on disk")
        .baseUnit(BaseUnits.BYTES)
        .tags(tags)
        .register(registry);
  }

  private void applied(MeterRegistry registry, String operation, ToDoubleFunction<Reading> number) {
    count(
        registry,
        "changes.applied",
        "puts of keys, and deletes of keys or whole ranges, that this member has applied",
        tags.and("operation", operation),
        number);
  }

  private void bytes(
      MeterRegistry registry,
      String name,
      String description,
      ToDoubleFunction<StoreStatus> number) {
    Meters.remove(registry, name(name), tags);
    Gauge.builder(name(name), metrics, f -> f.now(r -> number.applyAsDouble(r.status())))
        .description(description)
        .baseUnit(BaseUnits.BYTES)
        .tags(tags)
        .register(registry);
  }

  private void bindClients(MeterRegistry registry) {
    gauge(registry, "changes.pending", "pending writes", r -> r.metrics().pendingChanges());
    gauge(
        registry,
        "reads.waiting",
        "reads waiting for the read barrier",
        r -> r.metrics().waitingReads());
    gauge(registry, "leases", "active leases", Reading::leases);
    gauge(registry, "watchers", "watchers on this member", r -> r.metrics().watchers());
    gauge(
        registry,
        "watchers.behind",
        "watchers that are catching up from the history",
        Reading::watchersBehind);
    gauge(
        registry,
        "watchers.lag",
        "revisions that the slowest watcher still has to read",
        Reading::watcherLagMax);
  }

  private void gauge(
      MeterRegistry registry, String name, String description, ToDoubleFunction<Reading> number) {
    gauge(registry, name, description, tags, number);
  }

  private void gauge(
      MeterRegistry registry,
      String name,
      String description,
      Tags with,
      ToDoubleFunction<Reading> number) {
    Meters.remove(registry, name(name), with);
    Gauge.builder(name(name), metrics, f -> f.now(number))
        .description(description)
        .tags(with)
        .strongReference(true) // all meters need the figures, and nothing else may reference them
        .register(registry);
  }

  private void count(
      MeterRegistry registry,
      String name,
      String description,
      Tags with,
      ToDoubleFunction<Reading> number) {
    Meters.remove(registry, name(name), with);
    FunctionCounter.builder(name(name), metrics, f -> f.total(number))
        .description(description)
        .tags(with)
        .register(registry);
  }

  private static String name(String rest) {
    return "replistore." + rest;
  }

  private static double flag(boolean value) {
    return value ? 1 : 0;
  }
}
