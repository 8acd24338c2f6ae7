package io.replistore.server;

import io.replistore.api.StoreLimits;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps flags to the member's configuration: cluster, data and limits. */
final class MemberOptions {
  private static final Logger log = LoggerFactory.getLogger(MemberOptions.class);
  private static final String PEER_URL = "http://localhost:2380";
  private static final String RETENTION = "auto-compaction-retention";
  private static final long ANSWER_BYTES_MAX = 256L << 20;
  private static final int ELECTION_MILLIS = 1000;
  private static final int ELECTION_MILLIS_MIN = 50;
  private static final int ELECTION_MILLIS_MAX = 60_000;

  /** The most that members can replicate without delaying their heartbeats. */
  private static final int REQUEST_BYTES_MAX = 8 << 20;

  private final Flags flags;
  private final String name;

  MemberOptions(Flags flags) {
    this.flags = flags;
    this.name = flags.text("name", "default");
  }

  String name() {
    return name;
  }

  /**
   * The member's configuration. As in etcd, the {@code initial} flags bootstrap a cluster and are
   * ignored once it exists: its name is known to its members and stored in their data. So a member
   * that has lost its disk rejoins, whatever these flags are.
   */
  RaftStoreConfig config() {
    RaftStoreConfig.Builder builder = builder();
    RaftStoreConfig config = builder.build();
    Optional<String> found = RaftStore.findClusterName(config);
    if (found.isEmpty() && config.neverFounds()) {
      throw new UsageException(
          "no member in --initial-cluster is reachable; at least one must be, because --initial-cluster-state is existing",
          "initial-cluster",
          "initial-cluster-state");
    }
    String cluster = found.orElse(config.clusterName());
    if (flags.has("initial-cluster-token") && !cluster.equals(config.clusterName())) {
      log.warn("--initial-cluster-token does not match the cluster; correct it name={}", cluster);
    }
    return builder.clusterName(cluster).build();
  }

  /** The configuration from the flags alone, before any peer is contacted. */
  RaftStoreConfig.Builder builder() {
    List<URI> advertised = Urls.of(flags, "initial-advertise-peer-urls", PEER_URL);
    List<URI> listening = Urls.of(flags, "listen-peer-urls", PEER_URL);
    URI own = advertised.get(0);
    URI listen = listening.get(0);
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder()
            .clusterName(clusterName(flags.text("initial-cluster-token", "etcd-cluster")))
            .self(name, Urls.address(own))
            .bindHost(Urls.host(listen))
            .bindPort(Urls.port(listen))
            .dataDirectory(dataDirectory())
            .electionTimeout(electionTimeout())
            .limits(limits())
            .autoCompaction(autoCompaction());
    CorruptCheckFlags.interval(flags).ifPresent(builder::corruptionCheckInterval);
    long entries = flags.number("snapshot-count", 0);
    if (entries < 0) {
      throw Flags.invalid("snapshot-count", Long.toString(entries), "at least 0");
    }
    if (entries != 0) {
      builder.snapshotEntries(entries);
    }
    addTls(builder, own);
    // No peers are configured yet, so this only reads the data directory.
    boolean wasMember = RaftStore.findClusterName(builder.build()).isPresent();
    Map<String, URI> cluster = initialCluster(own);
    TlsFlags.checkPeers(flags, listening, advertised, List.copyOf(cluster.values()), wasMember)
        .forEach(log::warn);
    addMembers(builder, own, cluster, wasMember);
    return builder;
  }

  /** etcd allows names that are invalid here. */
  static String clusterName(String token) {
    return token.matches("[A-Za-z][A-Za-z0-9_-]{0,63}")
        ? token
        : "cluster-" + UUID.nameUUIDFromBytes(token.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private Path dataDirectory() {
    Path directory = flags.path("data-dir", name + ".etcd");
    EtcdData.requireNone(directory);
    return directory;
  }

  private Duration electionTimeout() {
    long election =
        flags.number("election-timeout", ELECTION_MILLIS, ELECTION_MILLIS_MIN, ELECTION_MILLIS_MAX);
    long heartbeat = flags.number("heartbeat-interval", election / 10);
    if (heartbeat * 5 > election) {
      throw new UsageException(
          "--election-timeout must be at least five times --heartbeat-interval, but they are "
              + election
              + " and "
              + heartbeat,
          "election-timeout",
          "heartbeat-interval");
    }
    return Duration.ofMillis(election);
  }

  /** The limit on the bytes of keys and values in a request. */
  static int requestBytesMax(Flags flags) {
    return flags.number("max-request-bytes", 1536 * 1024, 1, REQUEST_BYTES_MAX);
  }

  private StoreLimits limits() {
    long quota = flags.number("quota-backend-bytes", 0);
    int request = requestBytesMax(flags);
    StoreLimits.Builder limits =
        StoreLimits.builder()
            .txnOpsMax(flags.number("max-txn-ops", 128, 1, Integer.MAX_VALUE))
            .requestBytesMax(request)
            .valueBytesMax(request)
            .answerBytesMax(ANSWER_BYTES_MAX);
    if (quota != 0) {
      limits.quotaBytes(Math.max(0, quota));
    }
    return limits.build();
  }

  private AutoCompaction autoCompaction() {
    String retention = flags.text(RETENTION, "0");
    String mode = flags.word("auto-compaction-mode", "periodic");
    Duration time =
        Durations.parse(RETENTION, retention.matches("[0-9]+") ? retention + "h" : retention);
    if (time.isZero()) {
      return AutoCompaction.off();
    }
    return switch (mode) {
      case "revision" -> AutoCompaction.keepRevisions(flags.number(RETENTION, 0));
      case "periodic" -> keepFor(time, retention);
      default -> throw Flags.invalid("auto-compaction-mode", mode, "periodic or revision");
    };
  }

  private static AutoCompaction keepFor(Duration time, String given) {
    if (time.compareTo(AutoCompaction.DURATION_MAX) > 0) {
      throw Flags.invalid(
          RETENTION, given, "at most " + AutoCompaction.DURATION_MAX.toHours() + "h");
    }
    return AutoCompaction.keepFor(time);
  }

  private Map<String, URI> initialCluster(URI own) {
    Map<String, URI> members = new LinkedHashMap<>();
    for (String member : flags.list("initial-cluster", name + "=" + own)) {
      String[] parts = member.split("=", 2);
      if (parts.length < 2) {
        throw Flags.invalid("initial-cluster", member, "a comma-separated list of name=URL");
      }
      // A name may be repeated for each of its URLs; here a member has only one.
      members.putIfAbsent(parts[0], Urls.parse("initial-cluster", parts[1]));
    }
    return members;
  }

  private void addMembers(
      RaftStoreConfig.Builder builder, URI own, Map<String, URI> cluster, boolean wasMember) {
    Map<String, String> members = new LinkedHashMap<>();
    cluster.forEach((member, url) -> members.put(member, Urls.address(url)));
    if (wasMember) {
      // The member may have moved since, possibly to another member's former address.
      members.values().remove(Urls.address(own));
      members.put(name, Urls.address(own));
    }
    if (!Urls.address(own).equals(members.get(name))) {
      throw new UsageException(
          "--initial-cluster must have "
              + name
              + "="
              + own
              + ", as in --initial-advertise-peer-urls",
          "initial-cluster",
          "initial-advertise-peer-urls");
    }
    String state = flags.word("initial-cluster-state", "new");
    switch (state) {
      case "new" -> builder.peers(texts(members));
      case "existing" -> {
        members.remove(name);
        // So it requests to join, which a gateway grants once a client has added its address.
        builder.join(texts(members)).neverVotes().neverFounds();
      }
      default -> throw Flags.invalid("initial-cluster-state", state, "new or existing");
    }
  }

  private static String[] texts(Map<String, String> members) {
    return members.entrySet().stream()
        .map(member -> member.getKey() + "=" + member.getValue())
        .toArray(String[]::new);
  }

  private void addTls(RaftStoreConfig.Builder builder, URI own) {
    if (!Urls.isEncrypted(own) || !flags.has("peer-cert-file")) {
      CertificateFiles.requireNone(flags, "peer", "--peer-cert-file and https:// peer URLs");
    }
    if (!Urls.isEncrypted(own)) {
      // An explicit http:// URL is the opt-in.
      builder.allowPlaintextOutsideLoopback();
      return;
    }
    if (flags.isOn("peer-auto-tls") && !flags.has("peer-cert-file")) {
      log.warn(
          "peer traffic is encrypted but not authenticated; any host that reaches the peer port is accepted as a member");
      SSLContext context =
          SelfSignedCertificate.forMembers(
              List.of(own), flags.number("self-signed-cert-validity", 1));
      builder.tls(TlsConfig.contexts(() -> context));
      return;
    }
    for (String flag : new String[] {"peer-cert-file", "peer-key-file", "peer-trusted-ca-file"}) {
      if (!flags.has(flag)) {
        throw new UsageException(
            "https:// peer URLs need --" + flag + ", or --peer-auto-tls", flag, "peer-auto-tls");
      }
    }
    Path authorities = flags.file("peer-trusted-ca-file");
    builder.tls(CertificateFiles.of(flags, "peer-", authorities, "peer"));
  }
}
