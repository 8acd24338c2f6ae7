package io.replistore.core.internal.engine;

import io.replistore.api.Bytes;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.CertificateStatus;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import io.replistore.core.internal.engine.backup.BackupJobs;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.codec.StoreSize;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** The metrics derived from the local state. */
record EngineMonitoring(
    LocalState state,
    BackupJobs backups,
    ClusterState cluster,
    Supplier<StoreEngine.Metrics> metrics)
    implements Monitoring, MonitoringExtensions, SnapshotProgress {
  @Override
  public Subscription addTimingListener(TimingListener listener) {
    return state.timings().add(listener);
  }

  @Override
  public int leases() {
    return (int) Math.min(state.leases().size(), Integer.MAX_VALUE);
  }

  @Override
  public long puts() {
    return state.store().counts().puts();
  }

  @Override
  public long deletes() {
    return state.store().counts().deletes();
  }

  @Override
  public OptionalLong diskFreeBytes() {
    return state.host().diskFreeBytes();
  }

  @Override
  public long reclaimableBytes() {
    StoreSize size = state.store().meta().size();
    return state.reclaimsHistory() ? size.liveBytes() - size.latestBytes() : 0;
  }

  @Override
  public long repairs() {
    return state.serving().now().repairs();
  }

  @Override
  public int watchersBehind() {
    return (int) state.hub().revisionsBehind().count();
  }

  @Override
  public long watcherLagMax() {
    return state.hub().revisionsBehind().max().orElse(0);
  }

  @Override
  public List<BackupStatus> scheduledBackups() {
    return backups.status();
  }

  @Override
  public long gatewayMemoryBytes() {
    return state.memory().bytes(Row.GATEWAY);
  }

  @Override
  public long unfinishedSnapshotBytes() {
    return metrics.get().unfinishedSnapshotBytes();
  }

  @Override
  public PeerTraffic peerTraffic() {
    return metrics.get().peerTraffic();
  }

  @Override
  public Optional<AutopilotStatus> autopilotStatus() {
    return cluster.autopilotStatus();
  }

  @Override
  public Map<Bytes, ConfigRejection> rejectedConfigurations() {
    return state.alarmSources().recipes().rejectedConfigurations();
  }

  @Override
  public List<CertificateStatus> certificates() {
    return state.certificates().certificates();
  }

  @Override
  public Subscription monitorCertificates(String use, Supplier<SSLContext> contexts) {
    Objects.requireNonNull(use, "use");
    Objects.requireNonNull(contexts, "contexts");
    return state.certificates().monitor(use, contexts);
  }
}
