package io.replistore.api.cluster;

import io.replistore.api.Bytes;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.config.ConfigRejection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * What monitoring wants to know of one member beyond {@link StoreMetrics}: how long things take,
 * and what is kept for clients. Nothing here blocks or needs a quorum.
 *
 * <pre>{@code
 * store.monitoring().addTimingListener(listener);
 * gauge("leases", store.monitoring().leases());
 * }</pre>
 *
 * <p>More figures may be added. A store that does not know one reports 0.
 */
public interface Monitoring {
  /**
   * Calls {@code listener} for each request and each piece of work on the log from now on. While
   * there is no listener, requests are not measured.
   *
   * @return close it to end the calls
   */
  default Subscription addTimingListener(TimingListener listener) {
    return () -> {};
  }

  /** How many leases exist. */
  default int leases() {
    return 0;
  }

  /**
   * How many puts this member has applied since it was opened, whoever has asked for them. Those in
   * transactions count too.
   */
  default long puts() {
    return 0;
  }

  /**
   * How many deletes this member has applied since it was opened. That of a range is one, whatever
   * was there; when a lease ends, each of its keys is one.
   */
  default long deletes() {
    return 0;
  }

  /**
   * How many watchers have fallen behind, and read what they missed from the history. Their
   * listeners are slower than the changes, or they began at an old revision.
   */
  default int watchersBehind() {
    return 0;
  }

  /** How many revisions the slowest of {@link #watchersBehind} still has to read; 0 without any. */
  default long watcherLagMax() {
    return 0;
  }

  /** What this member has sent to the others and received from them. */
  default PeerTraffic peerTraffic() {
    return PeerTraffic.NONE;
  }

  /**
   * How the backups are going that this member was told to make by itself, in the order in which it
   * was told.
   */
  default List<BackupStatus> scheduledBackups() {
    return List.of();
  }

  /**
   * On the leader, who votes and what the cluster does about it; empty on all other members. {@link
   * Membership#arrangement} asks the leader instead.
   */
  default Optional<Arrangement> arrangement() {
    return Optional.empty();
  }

  /**
   * The TLS certificates that this member depends on: its own chain and its CA, for the connections
   * between members and for everything passed to {@link #monitorCertificates}. A replaced
   * certificate shows up within 10 seconds. Of an {@code SSLContext} that the application has
   * built, only the chain that it presents is known.
   */
  default List<CertificateStatus> certificates() {
    return List.of();
  }

  /**
   * Adds the certificates of {@code contexts} to {@link #certificates}, so that their expiry is
   * logged and raises {@link Alarm#CERTIFICATE_EXPIRING} and {@link Alarm#CERTIFICATE_EXPIRED}. An
   * etcd gateway calls this for its own.
   *
   * @param use becomes {@link CertificateStatus#use}
   * @param contexts returns the current context; called before this method returns, and then every
   *     10 seconds on a thread that may block
   * @return close it to end the monitoring
   */
  default Subscription monitorCertificates(String use, Supplier<SSLContext> contexts) {
    return () -> {};
  }

  /**
   * The open configuration views on this member that reject their stored values, by {@link
   * io.replistore.api.config.ConfigView#prefix}. {@link Alarm#CONFIG_REJECTED} is raised while
   * there is one.
   */
  default Map<Bytes, ConfigRejection> rejectedConfigurations() {
    return Map.of();
  }
}
