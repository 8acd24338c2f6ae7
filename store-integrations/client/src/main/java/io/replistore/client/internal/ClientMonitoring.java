package io.replistore.client.internal;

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
import io.replistore.core.internal.common.health.CertificateMonitor;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.frontend.RecipeHealth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** A client holds no data and has no peers, so it reports none of a member's measurements. */
record ClientMonitoring(LatencyRecorder timings, CertificateMonitor tls, RecipeHealth recipes)
    implements Monitoring, MonitoringExtensions {
  @Override
  public Subscription addTimingListener(TimingListener listener) {
    return timings.add(listener);
  }

  @Override
  public List<CertificateStatus> certificates() {
    return tls.certificates();
  }

  @Override
  public Subscription monitorCertificates(String use, Supplier<SSLContext> contexts) {
    return tls.monitor(use, contexts);
  }

  @Override
  public Map<Bytes, ConfigRejection> rejectedConfigurations() {
    return recipes.rejectedConfigurations();
  }

  @Override
  public OptionalLong diskFreeBytes() {
    return OptionalLong.empty();
  }

  @Override
  public long reclaimableBytes() {
    return 0;
  }

  @Override
  public int leases() {
    return 0;
  }

  @Override
  public long puts() {
    return 0;
  }

  @Override
  public long deletes() {
    return 0;
  }

  @Override
  public long repairs() {
    return 0;
  }

  @Override
  public int watchersBehind() {
    return 0;
  }

  @Override
  public long watcherLagMax() {
    return 0;
  }

  @Override
  public long gatewayMemoryBytes() {
    return 0;
  }

  @Override
  public PeerTraffic peerTraffic() {
    return PeerTraffic.NONE;
  }

  @Override
  public List<BackupStatus> scheduledBackups() {
    return List.of();
  }

  @Override
  public Optional<AutopilotStatus> autopilotStatus() {
    return Optional.empty();
  }
}
