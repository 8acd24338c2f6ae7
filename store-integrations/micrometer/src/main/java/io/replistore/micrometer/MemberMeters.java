package io.replistore.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.micrometer.MetricsCache.Reading;
import io.replistore.micrometer.internal.Meters;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Meters of the local state of a member or a client. */
final class MemberMeters {
  private final MetricsCache metrics;
  private final MeterRegistry registry;
  private final Tags tags;

  MemberMeters(MetricsCache metrics, MeterRegistry registry, Tags tags) {
    this.metrics = metrics;
    this.registry = registry;
    this.tags = tags;
  }

  void bindMember() {
    bindShared(List.of(Alarm.values()), List.of("peer", "gateway"));
    bindRaft();
    bindAutopilot();
    bindData();
    bindLeasesAndWatchers();
    new BackupMeters(metrics, tags).bindTo(registry);
  }

  /** Omits what a client does not know, because a constant 0 would look healthy. */
  void bindClient() {
    bindShared(
        List.of(
            Alarm.CERTIFICATE_EXPIRING,
            Alarm.CERTIFICATE_EXPIRED,
            Alarm.CONFIG_REJECTED,
            Alarm.RECIPE_BLOCKED,
            Alarm.DUTY_OVERDUE),
        List.of("client"));
  }

  private void bindShared(List<Alarm> alarms, List<String> certificateUses) {
    bindHealth(alarms);
    new CertificateMeters(metrics, tags).bindTo(registry, certificateUses);
    gauge("revision", "the current revision", r -> r.status().revision().value());
    gauge("changes.pending", "pending writes", r -> r.metrics().pendingChanges());
    gauge("reads.waiting", "reads waiting for the read barrier", r -> r.metrics().waitingReads());
    gauge("watchers", "watchers on this member", r -> r.metrics().watchers());
    gauge(
        "raft.leader.known",
        "1 if this member knows a leader",
        r -> flag(r.status().leader().isPresent()));
    gauge("raft.term", "the Raft term", r -> r.status().term().value());
    count(
        "raft.leader.changes",
        "leader changes seen by this member",
        tags,
        r -> r.metrics().leaderChanges());
  }

  private void bindRaft() {
    gauge("raft.leader", "1 if this member is the leader", r -> flag(r.status().isLeader()));
    gauge(
        "raft.apply.lag",
        "committed entries that this member has not applied yet",
        r -> r.metrics().commitIndex() - r.metrics().appliedIndex());
    count(
        "raft.entries.applied",
        "log entries applied by this member",
        tags,
        r -> r.metrics().appliedEntries());
    traffic("sent", PeerTraffic::sentBytes);
    traffic("received", PeerTraffic::receivedBytes);
    snapshots("made", StoreMetrics.Snapshots::made);
    snapshots("failed", StoreMetrics.Snapshots::failed);
    snapshots("installed", StoreMetrics.Snapshots::installed);
    gauge(
        "failed",
        "1 if this member has stopped after a failure",
        r -> flag(r.status().failure().isPresent()));
    count(
        "repairs",
        "how often this member has replaced its data with a fresh copy",
        tags,
        Reading::repairs);
  }

  private void bindAutopilot() {
    ofLeader(
        "voters",
        "on the leader, the number of voters",
        now -> now.members().stream().filter(Member::voter).count());
    ofLeader(
        "voters.wanted",
        "on the leader, the target number of voters; 0 if autopilot is off",
        now -> now.targetVoters().orElse(0));
    ofLeader(
        "voters.spare",
        "on the leader, how many voters can fail without quorum loss",
        AutopilotStatus::failureTolerance);
    ofLeader(
        "learners",
        "on the leader, the number of learners",
        now -> now.members().stream().filter(member -> !member.voter()).count());
    ofLeader(
        "members.waiting", "on the leader, instances waiting to join", now -> now.waiting().size());
  }

  private void bindHealth(List<Alarm> alarms) {
    gauge("ready", "1 if this member is ready", r -> flag(r.health().ready()));
    gauge(
        "healthy",
        "1 if this member serves and has no critical alarm",
        r -> flag(r.health().healthy()));
    for (Alarm alarm : alarms) {
      gauge(
          "alarm",
          "1 if this member reports the alarm",
          tags.and("alarm", TimingMeters.lower(alarm)),
          r -> flag(r.status().alarms().contains(alarm)));
    }
  }

  private void ofLeader(String name, String description, ToDoubleFunction<AutopilotStatus> number) {
    gauge(
        name, description, r -> r.autopilotStatus().map(number::applyAsDouble).orElse(Double.NaN));
  }

  private void traffic(String direction, ToDoubleFunction<PeerTraffic> number) {
    Meters.remove(registry, name("raft.traffic"), tags.and("direction", direction));
    FunctionCounter.builder(
            name("raft.traffic"), metrics, f -> f.total(r -> number.applyAsDouble(r.traffic())))
        .description("peer traffic of this member")
        .baseUnit(BaseUnits.BYTES)
        .tags(tags.and("direction", direction))
        .register(registry);
  }

  private void snapshots(String result, ToDoubleFunction<StoreMetrics.Snapshots> number) {
    count(
        "raft.snapshots",
        "snapshots of this member",
        tags.and("result", result),
        r -> number.applyAsDouble(r.metrics().snapshots()));
  }

  private void bindData() {
    applied("put", Reading::puts);
    applied("delete", Reading::deletes);
    bytes("data.size", "data size, as counted against the quota", r -> r.status().liveBytes());
    bytes(
        "data.reclaimable", "history that is compacted near the quota", Reading::reclaimableBytes);
    bytes("data.quota", "the quota; 0 if there is none", r -> r.status().quotaBytes());
    bytes(
        "storage.size",
        "data size on disk, excluding the log and snapshots",
        r -> r.status().storageBytes().orElse(0));
    bytes(
        "disk.free",
        "free space on the data volume",
        r -> r.diskFreeBytes().isPresent() ? (double) r.diskFreeBytes().getAsLong() : Double.NaN);
    bytes("log.size", "log size on disk", r -> r.metrics().log().bytes());
  }

  private void applied(String operation, ToDoubleFunction<Reading> number) {
    count(
        "changes.applied",
        "puts of keys, and deletes of keys or whole ranges, that this member has applied",
        tags.and("operation", operation),
        number);
  }

  private void bytes(String name, String description, ToDoubleFunction<Reading> number) {
    Meters.remove(registry, name(name), tags);
    Gauge.builder(name(name), metrics, f -> f.now(number))
        .description(description)
        .baseUnit(BaseUnits.BYTES)
        .tags(tags)
        .register(registry);
  }

  private void bindLeasesAndWatchers() {
    gauge("leases", "active leases", Reading::leases);
    gauge(
        "watchers.behind",
        "watchers that are catching up from the history",
        Reading::watchersBehind);
    gauge(
        "watchers.lag",
        "revisions that the slowest watcher still has to read",
        Reading::watcherLagMax);
  }

  private void gauge(String name, String description, ToDoubleFunction<Reading> number) {
    gauge(name, description, tags, number);
  }

  private void gauge(String name, String description, Tags with, ToDoubleFunction<Reading> number) {
    Meters.remove(registry, name(name), with);
    Gauge.builder(name(name), metrics, f -> f.now(number))
        .description(description)
        .tags(with)
        .strongReference(true) // all meters need the metrics, and nothing else may reference them
        .register(registry);
  }

  private void count(String name, String description, Tags with, ToDoubleFunction<Reading> number) {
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
