package io.replistore.gateway.console;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The status of the cluster and this member; sent to the console as JSON, without null fields.
 *
 * @param cluster the cluster name
 * @param self the responding member
 * @param leader the leader's name
 * @param absence why there is no leader, for display
 * @param members all members
 * @param store this member's store statistics
 * @param backups the status of its scheduled backups
 * @param backupAtLeader when the leader started its last backup, if that is another member
 * @param lastSnapshot when a client last downloaded a backup from this member
 * @param everySeconds the sampling interval
 * @param figures the samples of the last minutes, oldest first
 */
public record ClusterOverview(
    String cluster,
    String self,
    @Nullable String leader,
    @Nullable String absence,
    List<MemberState> members,
    StoreState store,
    List<BackupState> backups,
    @Nullable String backupAtLeader,
    @Nullable String lastSnapshot,
    long everySeconds,
    List<RequestMetrics.Sample> figures) {

  record MemberState(
      String name,
      String address,
      boolean voter,
      String condition,
      long lag,
      @Nullable Long silentMillis,
      @Nullable String error,
      @Nullable Long revision,
      @Nullable Long diskBytes,
      Set<Alarm> alarms) {}

  record StoreState(
      long revision,
      @Nullable Long oldestRevision,
      long bytes,
      long quotaBytes,
      long logBytes,
      int leases,
      int watchers) {}

  record BackupState(
      boolean isInCharge,
      boolean isLate,
      @Nullable String newest,
      long made,
      @Nullable String lastFailure) {}

  /** Queries the leader, so it may block for an election timeout. */
  public static ClusterOverview of(
      ReplicatedStore store, RequestMetrics metrics, @Nullable Instant lastSnapshot) {
    ClusterHealth health = store.cluster().health();
    return new ClusterOverview(
        store.cluster().name(),
        store.cluster().self().name(),
        health.leader().map(MemberId::name).orElse(null),
        health.leaderAbsence().map(ClusterOverview::reason).orElse(null),
        health.members().stream().map(ClusterOverview::member).toList(),
        store(store),
        store.monitoring().scheduledBackups().stream().map(ClusterOverview::backup).toList(),
        LastBackup.atLeader(store.cluster()),
        lastSnapshot == null ? null : lastSnapshot.toString(),
        RequestMetrics.INTERVAL.toSeconds(),
        metrics.all());
  }

  private static String reason(LeaderAbsence absence) {
    return switch (absence) {
      case LeaderAbsence.NoQuorum missing ->
          "Quorum lost: " + missing.quorum() + " voters must be able to reach each other";
      case LeaderAbsence.Electing _ -> "An election is in progress";
      case LeaderAbsence.NotAdded _ -> "This member is waiting to be added to the cluster";
      case LeaderAbsence.Removed _ -> "This member was removed from the cluster";
      case LeaderAbsence.Stopped _ -> "This member has stopped after a failure";
    };
  }

  private static MemberState member(MemberHealth health) {
    @Nullable MemberReport report = health.report().orElse(null);
    return new MemberState(
        health.member().id().name(),
        health.member().address(),
        health.member().voter(),
        health.condition().name().toLowerCase(Locale.ROOT),
        health.lag(),
        health.lastContact().map(Duration::toMillis).orElse(null),
        health.lastError().or(() -> health.report().flatMap(MemberReport::failure)).orElse(null),
        report == null ? null : report.revision().value(),
        report == null || report.storageBytes().isEmpty()
            ? null
            : (Long) report.storageBytes().getAsLong(),
        report == null ? Set.of() : new TreeSet<>(report.alarms()));
  }

  private static StoreState store(ReplicatedStore store) {
    StoreStatus status = store.status();
    StoreMetrics metrics = store.metrics();
    return new StoreState(
        status.revision().value(),
        status.compactRevision().map(Revision::value).orElse(null),
        status.liveBytes(),
        status.quotaBytes(),
        metrics.log().bytes(),
        store.monitoring().leases(),
        metrics.watchers());
  }

  private static BackupState backup(BackupStatus status) {
    return new BackupState(
        status.isInCharge(),
        status.isLate(),
        status.newest().map(Instant::toString).orElse(null),
        status.made(),
        status.lastFailure().orElse(null));
  }
}
