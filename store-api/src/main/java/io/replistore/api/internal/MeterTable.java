package io.replistore.api.internal;

import io.replistore.api.admin.Problem;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.internal.MetricsCache.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The meters of a member's or a client's local state, for Micrometer and for the gateway. */
public final class MeterTable {
  private final List<Row<Reading>> rows = new ArrayList<>();

  /** The type and the unit of a meter. */
  public enum Type {
    GAUGE,
    BYTES,
    SECONDS,
    COUNTER,
    BYTE_COUNTER
  }

  /** One series, with Micrometer's name. {@code value} returns NaN if the value is unknown. */
  public record Row<T>(
      String name,
      String description,
      Type type,
      Map<String, String> tags,
      ToDoubleFunction<T> value) {}

  private MeterTable() {}

  /** The meters of a member, with its certificates for {@code certificateUses}. */
  public static List<Row<Reading>> ofMember(List<String> certificateUses) {
    MeterTable table = new MeterTable();
    table.addMember(certificateUses);
    return table.rows;
  }

  /** The meters of a client. */
  public static List<Row<Reading>> ofClient() {
    MeterTable table = new MeterTable();
    table.addClient();
    return table.rows;
  }

  /**
   * The number of warnings of each kind. No name becomes a tag, so the series are fixed. Health
   * problems do not count, because they have meters and alerts of their own.
   */
  public static List<Row<List<Problem>>> ofProblems() {
    return Stream.of(Problem.Kind.values())
        .filter(kind -> kind != Problem.Kind.CONFIG_CHANGED)
        .flatMap(kind -> Stream.of(problems(kind, true), problems(kind, false)))
        .toList();
  }

  private static Row<List<Problem>> problems(Problem.Kind kind, boolean isOwn) {
    return new Row<>(
        name("problems"),
        "warnings in the list of problems",
        Type.GAUGE,
        Map.of("kind", lower(kind), "scope", isOwn ? "own" : "namespaces"),
        all ->
            all.stream()
                .filter(problem -> problem.severity() == Problem.Severity.WARNING)
                .filter(problem -> !ProblemCheck.isHealth(problem))
                .filter(problem -> problem.kind() == kind && problem.namespace().isEmpty() == isOwn)
                .count());
  }

  private void addMember(List<String> certificateUses) {
    addShared(List.of(Alarm.values()), certificateUses);
    addRaft();
    addAutopilot();
    addData();
    addLeasesAndWatchers();
    add(
        Type.SECONDS,
        "backup.age",
        "on the leader, time since the newest backup started",
        Map.of(),
        MeterTable::backupAge);
    backups("made", BackupStatus::made);
    backups("failed", BackupStatus::failed);
  }

  /** Omits what a client does not know, because a constant 0 would look healthy. */
  private void addClient() {
    addShared(
        List.of(
            Alarm.CERTIFICATE_EXPIRING,
            Alarm.CERTIFICATE_EXPIRED,
            Alarm.CONFIG_REJECTED,
            Alarm.RECIPE_BLOCKED,
            Alarm.DUTY_OVERDUE),
        List.of("client"));
  }

  private void addShared(List<Alarm> alarms, List<String> certificateUses) {
    addHealth(alarms);
    for (String use : certificateUses) {
      certificate(use, false);
      certificate(use, true);
    }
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
        Map.of(),
        r -> r.metrics().leaderChanges());
  }

  private void addRaft() {
    gauge("raft.leader", "1 if this member is the leader", r -> flag(r.status().isLeader()));
    gauge(
        "raft.apply.lag",
        "committed entries that this member has not applied yet",
        r -> r.metrics().commitIndex() - r.metrics().appliedIndex());
    count(
        "raft.entries.applied",
        "log entries applied by this member",
        Map.of(),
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
        Map.of(),
        Reading::repairs);
  }

  private void addAutopilot() {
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

  private void addHealth(List<Alarm> alarms) {
    gauge("ready", "1 if this member is ready", r -> flag(r.health().ready()));
    gauge(
        "healthy",
        "1 if this member serves and has no critical alarm",
        r -> flag(r.health().healthy()));
    for (Alarm alarm : alarms) {
      gauge(
          "alarm",
          "1 if this member reports the alarm",
          Map.of("alarm", lower(alarm)),
          r -> flag(r.status().alarms().contains(alarm)));
    }
  }

  private void ofLeader(String name, String description, ToDoubleFunction<AutopilotStatus> number) {
    gauge(
        name, description, r -> r.autopilotStatus().map(number::applyAsDouble).orElse(Double.NaN));
  }

  private void traffic(String direction, ToDoubleFunction<PeerTraffic> number) {
    add(
        Type.BYTE_COUNTER,
        "raft.traffic",
        "peer traffic of this member",
        Map.of("direction", direction),
        r -> number.applyAsDouble(r.traffic()));
  }

  private void snapshots(String result, ToDoubleFunction<StoreMetrics.Snapshots> number) {
    count(
        "raft.snapshots",
        "snapshots of this member",
        Map.of("result", result),
        r -> number.applyAsDouble(r.metrics().snapshots()));
  }

  private void backups(String result, ToLongFunction<BackupStatus> number) {
    count(
        "backups",
        "scheduled backups of this member",
        Map.of("result", result),
        r -> r.backups().stream().mapToLong(number).sum());
  }

  /** With several schedules, the age for the one whose newest backup is the oldest. */
  private static double backupAge(Reading reading) {
    return reading.backups().stream()
        .filter(BackupStatus::isInCharge)
        .flatMap(status -> status.newest().stream())
        .mapToDouble(newest -> Duration.between(newest, Instant.now()).toSeconds())
        .max()
        .orElse(Double.NaN);
  }

  private void certificate(String use, boolean isAuthority) {
    add(
        Type.SECONDS,
        "certificate.remaining",
        "time until the certificate expires; negative if it has expired",
        Map.of("use", use, "kind", isAuthority ? "ca" : "own"),
        r -> remaining(r, use, isAuthority));
  }

  private static double remaining(Reading reading, String use, boolean isAuthority) {
    return reading.certificates().stream()
        .filter(one -> one.use().equals(use) && one.isAuthority() == isAuthority)
        .mapToDouble(one -> Duration.between(Instant.now(), one.notAfter()).toSeconds())
        .min()
        .orElse(Double.NaN);
  }

  private void addData() {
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
        Map.of("operation", operation),
        number);
  }

  private void bytes(String name, String description, ToDoubleFunction<Reading> number) {
    add(Type.BYTES, name, description, Map.of(), number);
  }

  private void addLeasesAndWatchers() {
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
    gauge(name, description, Map.of(), number);
  }

  private void gauge(
      String name, String description, Map<String, String> with, ToDoubleFunction<Reading> number) {
    add(Type.GAUGE, name, description, with, number);
  }

  private void count(
      String name, String description, Map<String, String> with, ToDoubleFunction<Reading> number) {
    add(Type.COUNTER, name, description, with, number);
  }

  private void add(
      Type type,
      String name,
      String description,
      Map<String, String> with,
      ToDoubleFunction<Reading> number) {
    rows.add(new Row<>(name(name), description, type, with, number));
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static String name(String rest) {
    return "replistore." + rest;
  }

  private static double flag(boolean value) {
    return value ? 1 : 0;
  }
}
