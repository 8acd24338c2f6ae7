package io.replistore.server;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The flags of etcd 3.6, and how each is handled; {@code --console} is our own. */
final class KnownFlags {
  private static final Set<String> USED =
      words(
          """
          name data-dir config-file
          listen-peer-urls initial-advertise-peer-urls initial-cluster initial-cluster-state
          initial-cluster-token listen-client-urls advertise-client-urls listen-client-http-urls
          listen-metrics-urls quota-backend-bytes max-txn-ops max-request-bytes
          auto-compaction-mode auto-compaction-retention snapshot-count election-timeout
          cert-file key-file trusted-ca-file client-cert-auth peer-cert-file
          peer-key-file peer-trusted-ca-file peer-client-cert-auth watch-progress-notify-interval
          experimental-watch-progress-notify-interval host-whitelist cors log-level
          auth-token auth-token-ttl bcrypt-cost auto-tls peer-auto-tls self-signed-cert-validity
          console client-crl-file peer-crl-file max-concurrent-streams
          tls-min-version tls-max-version cipher-suites
          peer-cert-allowed-cn peer-cert-allowed-hostname
          client-cert-allowed-cn client-cert-allowed-hostname
          corrupt-check-time compact-hash-check-time feature-gates
          experimental-corrupt-check-time experimental-compact-hash-check-time
          experimental-initial-corrupt-check experimental-compact-hash-check-enabled
          """);

  /** Rejected, because ignoring them would be dangerous: users rely on their effect. */
  private static final Set<String> REJECTED =
      words(
          """
          discovery discovery-srv discovery-token discovery-endpoints
          force-new-cluster unsafe-no-fsync
          """);

  private static final Set<String> IGNORED =
      words(
          """
          heartbeat-interval wal-dir max-snapshots max-wals grpc-keepalive-min-time
          grpc-keepalive-interval grpc-keepalive-timeout socket-reuse-port socket-reuse-address
          raft-read-timeout raft-write-timeout backend-bbolt-freelist-type backend-batch-interval
          backend-batch-limit strict-reconfig-check pre-vote initial-election-tick-advance
          client-cert-file client-key-file peer-client-cert-file peer-client-key-file
          peer-skip-client-san-verification
          enable-pprof metrics logger log-outputs log-output log-format log-package-levels debug
          enable-log-rotation log-rotation-config-json warning-apply-duration
          warning-unary-request-duration snapshot-catchup-entries compaction-batch-limit
          compaction-sleep-interval downgrade-check-time max-learners
          enable-v2 enable-grpc-gateway proxy
          distributed-tracing-address distributed-tracing-service-name
          distributed-tracing-instance-id distributed-tracing-sampling-rate memory-mlock
          discovery-dial-timeout discovery-request-timeout discovery-keepalive-time
          discovery-keepalive-timeout discovery-fallback discovery-proxy discovery-srv-name
          discovery-insecure-transport discovery-insecure-skip-tls-verify
          discovery-cert discovery-key
          discovery-cacert discovery-user discovery-password enable-distributed-tracing
          bootstrap-defrag-threshold-megabytes v2-deprecation proxy-failure-wait
          proxy-refresh-interval proxy-dial-timeout proxy-write-timeout proxy-read-timeout
          """);

  private static final Set<String> SWITCHES =
      words(
          """
          client-cert-auth peer-client-cert-auth auto-tls peer-auto-tls force-new-cluster
          strict-reconfig-check pre-vote initial-election-tick-advance enable-pprof enable-v2
          enable-grpc-gateway enable-log-rotation socket-reuse-port socket-reuse-address
          unsafe-no-fsync memory-mlock console debug peer-skip-client-san-verification
          discovery-insecure-transport discovery-insecure-skip-tls-verify
          enable-distributed-tracing experimental-initial-corrupt-check
          experimental-compact-hash-check-enabled experimental-memory-mlock
          experimental-txn-mode-write-with-shared-buffer
          experimental-stop-grpc-service-on-defrag experimental-peer-skip-client-san-verification
          """);

  private KnownFlags() {}

  private static Set<String> words(String text) {
    return Stream.of(text.trim().split("\\s+")).collect(Collectors.toUnmodifiableSet());
  }

  /** Whether the flag needs no value. */
  static boolean isSwitch(String name) {
    return SWITCHES.contains(name) || name.startsWith("experimental-enable-");
  }

  /** Throws for an unknown flag, so that a typo is not silently ignored. */
  static void check(Collection<String> names) {
    for (String name : names) {
      boolean isKnown = USED.contains(name) || REJECTED.contains(name) || isIgnored(name);
      if (!isKnown) {
        throw new UsageException("unknown flag --" + name, name);
      }
    }
  }

  /** Throws if a flag requests an unsupported feature. */
  static void check(Flags flags) {
    for (String name : REJECTED) {
      if (isSwitch(name) ? flags.isOn(name) : flags.has(name)) {
        throw new UsageException("--" + name + " is not supported; start without it", name);
      }
    }
  }

  private static boolean isIgnored(String name) {
    return IGNORED.contains(name) || name.startsWith("experimental-");
  }

  /** The flags in {@code flags} that have no effect here, in order. */
  static List<String> ignored(Flags flags) {
    Set<String> ignored = new TreeSet<>(flags.names());
    ignored.removeIf(name -> USED.contains(name) || !isIgnored(name));
    return List.copyOf(ignored);
  }
}
