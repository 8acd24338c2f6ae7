package io.replistore.api.cluster;

import io.replistore.api.Bytes;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.config.ConfigRejection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Monitoring data of one member beyond {@link StoreMetrics}: latencies, and the resources held for
 * clients. Nothing here blocks or needs a quorum.
 *
 * <pre>{@code
 * store.monitoring().addTimingListener(listener);
 * gauge("leases", store.monitoring().leases());
 * }</pre>
 *
 * <p>A store reports 0 for what it does not have, as a client does for leases.
 */
public interface Monitoring {
  /**
   * Calls {@code listener} for each request and each log operation from now on. While there is no
   * listener, requests are not timed.
   *
   * @return a subscription to close to remove the listener
   */
  Subscription addTimingListener(TimingListener listener);

  /**
   * Returns the free space on this member's data volume, measured every few seconds. Empty for a
   * store without a disk, and if the file system reports no plausible value.
   */
  OptionalLong diskFreeBytes();

  /**
   * Returns the part of {@link StoreStatus#liveBytes} that the store frees by itself near its
   * quota: the history with the default compaction, and otherwise 0.
   */
  long reclaimableBytes();

  /** Returns the number of leases. */
  int leases();

  /**
   * Returns the number of puts that this member has applied since it was opened, whichever member
   * received them, including those in transactions.
   */
  long puts();

  /**
   * Returns the number of deletes that this member has applied since it was opened. A range delete
   * counts as one, however many keys it matched; when a lease ends, each of its keys counts as one.
   */
  long deletes();

  /** Returns how often this member has replaced its data with a fresh copy since it was opened. */
  long repairs();

  /**
   * Returns the number of slow watchers, which are catching up from the history. Their listeners
   * cannot keep up with the writes, or they started at an old revision.
   */
  int watchersBehind();

  /**
   * Returns the lag of the slowest of {@link #watchersBehind}, in revisions; 0 if there is none.
   */
  long watcherLagMax();

  /** Returns the bytes that this member has sent to and received from its peers. */
  PeerTraffic peerTraffic();

  /**
   * Returns the status of each backup schedule of this member, in the order in which they were
   * scheduled.
   */
  List<BackupStatus> scheduledBackups();

  /**
   * Returns the status of the autopilot on the leader; empty on all other members. {@link
   * Membership#autopilotStatus} queries the leader instead.
   */
  Optional<AutopilotStatus> autopilotStatus();

  /**
   * Returns the TLS certificates that this member depends on: its own chain and its CA, for the
   * connections between members and for its gateways. A replaced certificate shows up within 10
   * seconds. Of an {@code SSLContext} that the application has built, only the chain that it
   * presents is known.
   */
  List<CertificateStatus> certificates();

  /**
   * Returns the open configuration views on this member that reject their stored values, by {@link
   * io.replistore.api.config.ConfigView#prefix}. {@link Alarm#CONFIG_REJECTED} is raised while
   * there is one.
   */
  Map<Bytes, ConfigRejection> rejectedConfigurations();
}
