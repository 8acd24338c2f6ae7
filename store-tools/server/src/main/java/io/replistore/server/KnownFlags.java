package io.replistore.server;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flags of etcd 3.4 to 3.6, and how each is handled; {@code --console}, {@code
 * --console-operations}, {@code --console-config-changes} and {@code --finalize-upgrade-after} are
 * our own.
 */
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
          console console-operations console-config-changes
          finalize-upgrade-after client-crl-file peer-crl-file max-concurrent-streams
          peer-client-cert-file peer-client-key-file grpc-keepalive-min-time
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
          force-new-cluster
          """);

  private static final Set<String> IGNORED =
      words(
          """
          heartbeat-interval wal-dir max-snapshots max-wals unsafe-no-fsync
          grpc-keepalive-interval grpc-keepalive-timeout socket-reuse-port socket-reuse-address
          raft-read-timeout raft-write-timeout backend-bbolt-freelist-type backend-batch-interval
          backend-batch-limit strict-reconfig-check pre-vote initial-election-tick-advance
          client-cert-file client-key-file next-cluster-version-compatible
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

  /** Switches that etcd itself accepts and ignores. */
  private static final Set<String> OBSOLETE =
      words(
          """
          cluster-active-size cluster-remove-delay cluster-sync-interval config force
          max-result-buffer max-retry-attempts peer-heartbeat-interval peer-election-timeout
          retry-interval snapshot v vv test.coverprofile test.outputdir
          """);

  /** Values of ignored flags that request what the server does anyway. */
  private static final Set<String> FULFILLED =
      words(
          """
          enable-grpc-gateway=true pre-vote=true log-outputs=stderr log-outputs=default proxy=off
          enable-v2=false enable-pprof=false enable-log-rotation=false debug=false
          enable-distributed-tracing=false memory-mlock=false unsafe-no-fsync=false
          """);

  /** What happens instead, for ignored flags on whose effect an operator may count. */
  private static final Map<String, String> INSTEAD =
      Map.of(
          "wal-dir", "the Raft log is in --data-dir",
          "log-outputs", "the log is written to stderr",
          "log-output", "the log is written to stderr",
          "enable-grpc-gateway", "JSON requests are served on every client URL",
          "unsafe-no-fsync", "every write is synced to disk",
          "heartbeat-interval", "the interval is derived from --election-timeout",
          "client-cert-file", "the server never connects to its own client port",
          "client-key-file", "the server never connects to its own client port");

  private static final Set<String> SWITCHES =
      words(
          """
          client-cert-auth peer-client-cert-auth auto-tls peer-auto-tls force-new-cluster
          strict-reconfig-check pre-vote initial-election-tick-advance enable-pprof enable-v2
          enable-grpc-gateway enable-log-rotation socket-reuse-port socket-reuse-address
          unsafe-no-fsync memory-mlock console console-operations console-config-changes
          debug peer-skip-client-san-verification
          discovery-insecure-transport discovery-insecure-skip-tls-verify
          enable-distributed-tracing experimental-initial-corrupt-check
          experimental-compact-hash-check-enabled experimental-memory-mlock
          experimental-txn-mode-write-with-shared-buffer next-cluster-version-compatible
          experimental-stop-grpc-service-on-defrag experimental-peer-skip-client-san-verification
          """);

  private KnownFlags() {}

  private static Set<String> words(String text) {
    return Stream.of(text.trim().split("\\s+")).collect(Collectors.toUnmodifiableSet());
  }

  /** Whether the flag needs no value. */
  static boolean isSwitch(String name) {
    return SWITCHES.contains(name)
        || OBSOLETE.contains(name)
        || (name.startsWith("experimental-enable-") && !name.endsWith("-v2v3"));
  }

  static boolean isKnown(String name) {
    return USED.contains(name) || REJECTED.contains(name) || isIgnored(name);
  }

  /** Throws for an unknown flag, so that a typo is not silently ignored. */
  static void check(Collection<String> names) {
    for (String name : names) {
      if (!isKnown(name)) {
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
    return IGNORED.contains(name)
        || OBSOLETE.contains(name)
        || (name.startsWith("experimental-") && !USED.contains(name));
  }

  /** The flags in {@code flags} that have no effect here, in order. */
  static List<String> ignored(Flags flags) {
    return flags.names().stream()
        .filter(name -> isIgnored(name) && flags.has(name))
        .filter(name -> !FULFILLED.contains(name + "=" + flags.word(name, "")))
        .sorted()
        .toList();
  }

  /**
   * Warns about each flag and variable that has no effect. Values may be secret, so none is logged.
   */
  static void warnOfIgnored(Flags flags) {
    for (String name : ignored(flags)) {
      String instead = INSTEAD.get(name);
      flags.warn("--" + name + " has no effect here" + (instead == null ? "" : "; " + instead));
    }
    flags.unread().forEach(flags::warn);
  }
}
