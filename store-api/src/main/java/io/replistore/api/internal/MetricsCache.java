package io.replistore.api.internal;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.CertificateStatus;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * A briefly cached snapshot of a store's statistics. A registry reads dozens of meters in a row,
 * and each would otherwise access the log's files.
 */
public final class MetricsCache {
  private static final long VALID_NANOS = Duration.ofSeconds(1).toNanos();

  private final ReplicatedStore store;

  private volatile @Nullable Reading last;

  /** One snapshot. */
  public record Reading(
      StoreStatus status,
      StoreMetrics metrics,
      int leases,
      long puts,
      long deletes,
      long repairs,
      long reclaimableBytes,
      OptionalLong diskFreeBytes,
      int watchersBehind,
      long watcherLagMax,
      PeerTraffic traffic,
      LocalHealth health,
      List<CertificateStatus> certificates,
      Optional<AutopilotStatus> autopilotStatus,
      List<BackupStatus> backups,
      long readNanos) {}

  /** Reads {@code store} on first use. */
  public MetricsCache(ReplicatedStore store) {
    this.store = store;
  }

  /** For a gauge: the current value; NaN if the store is closed or cannot report it. */
  public double now(ToDoubleFunction<Reading> metric) {
    return of(read(), metric);
  }

  /** For a counter: the total, which is kept after the store is closed. */
  public double total(ToDoubleFunction<Reading> metric) {
    Reading present = read();
    return of(present == null ? last : present, metric);
  }

  /** Whether the data is current. Views also succeed on a partitioned or lagging member. */
  public boolean isServing() {
    Reading reading = read();
    return reading != null
        && List.of(MemberStates.SERVING, MemberStates.FAILOVER).contains(reading.health().state());
  }

  private static double of(@Nullable Reading reading, ToDoubleFunction<Reading> metric) {
    return reading == null ? Double.NaN : metric.applyAsDouble(reading);
  }

  private synchronized @Nullable Reading read() {
    Reading present = last;
    long now = System.nanoTime();
    if (present != null && now - present.readNanos < VALID_NANOS) {
      return present;
    }
    try {
      last =
          new Reading(
              store.status(),
              store.metrics(),
              store.monitoring().leases(),
              store.monitoring().puts(),
              store.monitoring().deletes(),
              store.monitoring().repairs(),
              store.monitoring().reclaimableBytes(),
              store.monitoring().diskFreeBytes(),
              store.monitoring().watchersBehind(),
              store.monitoring().watcherLagMax(),
              store.monitoring().peerTraffic(),
              store.cluster().localHealth(),
              store.monitoring().certificates(),
              store.monitoring().autopilotStatus(),
              store.monitoring().scheduledBackups(),
              now);
    } catch (StoreException e) {
      return null; // It is closed, or has failed badly.
    }
    return last;
  }
}
