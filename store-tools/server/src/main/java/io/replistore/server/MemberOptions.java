package io.replistore.server;

import io.replistore.api.StoreLimits;
import io.replistore.api.internal.Log;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.io.ClusterName;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLContext;

/** Maps flags to the member's configuration: cluster, data and limits. */
final class MemberOptions {
  private static final Log log = Slf4jLog.of(MemberOptions.class);
  private static final String PEER_URL = "http://localhost:2380";
  private static final String RETENTION = "auto-compaction-retention";
  private static final List<String> PEER_CLIENT_FILES =
      List.of("peer-client-cert-file", "peer-client-key-file");
  private static final long RESPONSE_BYTES_MAX = 256L << 20;
  private static final int ELECTION_MILLIS = 1000;
  private static final int ELECTION_MILLIS_MIN = 50;
  private static final int ELECTION_MILLIS_MAX = 60_000;

  /** The most that members can replicate without delaying their heartbeats. */
  private static final int REQUEST_BYTES_MAX = 8 << 20;

  private final Flags flags;
  private final String name;

  /** The member ID, which is the name unless that is too long. */
  private final String id;

  MemberOptions(Flags flags) {
    this.flags = flags;
    this.name = flags.text("name", "default");
    this.id = MemberNames.id("name", name);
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
    if (!id.equals(name)) {
      log.info("--name is too long for a member ID; logs and the CLI use a short form id={}", id);
    }
    Optional<String> found = ClusterName.find(config);
    if (found.isEmpty() && config.neverBootstraps()) {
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
    List<URI> advertised = advertised();
    List<URI> listening = Urls.of(flags, "listen-peer-urls", PEER_URL);
    URI own = advertised.getFirst();
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder()
            .clusterName(clusterName(flags.text("initial-cluster-token", "etcd-cluster")))
            .self(id, Urls.address(own))
            .dataDirectory(dataDirectory())
            .electionTimeout(electionTimeout())
            .limits(limits());
    if (flags.has(RETENTION)) {
      builder.autoCompaction(autoCompaction());
    }
    PeerListeners.bind(builder, listening, Urls.isEncrypted(own));
    CorruptCheckFlags.interval(flags).ifPresent(builder::corruptionCheckInterval);
    Durations.orNever(flags, "finalize-upgrade-after").ifPresent(builder::finalizeUpgradeAfter);
    long entries = flags.number("snapshot-count", 0);
    if (entries < 0) {
      throw Flags.invalid("snapshot-count", Long.toString(entries), "at least 0");
    }
    if (entries != 0) {
      builder.snapshotEntries(entries);
    }
    addTls(builder, own);
    // No peers are configured yet, so this only reads the data directory.
    boolean wasMember = ClusterName.find(builder.build()).isPresent();
    Map<String, URI> cluster = initialCluster(own);
    TlsFlags.checkPeers(flags, listening, advertised, List.copyOf(cluster.values()), wasMember)
        .forEach(flags::warn);
    addMembers(builder, own, cluster, wasMember);
    return builder;
  }

  /**
   * The advertised URLs, starting with the one in use. Peers take a member's first URL in {@code
   * --initial-cluster}, where etcd allows another order.
   */
  private List<URI> advertised() {
    List<URI> urls = new ArrayList<>(Urls.of(flags, "initial-advertise-peer-urls", PEER_URL));
    URI listed = urls.size() > 1 ? initialCluster(urls.getFirst()).get(id) : null;
    if (listed != null
        && listed.getScheme().equals(urls.getFirst().getScheme())
        && urls.remove(listed)) {
      urls.add(0, listed);
    }
    return urls;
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
    long bytes = flags.number("max-request-bytes", 1536 * 1024);
    if (bytes < 1) {
      throw Flags.invalid("max-request-bytes", Long.toString(bytes), "at least 1");
    }
    if (bytes > REQUEST_BYTES_MAX) {
      flags.warn(
          "--max-request-bytes is "
              + bytes
              + ", but requests over "
              + REQUEST_BYTES_MAX
              + " bytes are rejected, because they would delay heartbeats");
    }
    return (int) Math.min(bytes, REQUEST_BYTES_MAX);
  }

  private StoreLimits limits() {
    long quota = flags.number("quota-backend-bytes", 0);
    int request = requestBytesMax(flags);
    StoreLimits.Builder limits =
        StoreLimits.builder()
            .txnOpsMax(flags.number("max-txn-ops", 128, 1, Integer.MAX_VALUE))
            .requestBytesMax(request)
            .valueBytesMax(request)
            .responseBytesMax(RESPONSE_BYTES_MAX);
    if (quota != 0) {
      limits.quotaBytes(Math.max(0, quota));
    }
    return limits.build();
  }

  private AutoCompaction autoCompaction() {
    String retention = flags.text(RETENTION, "0");
    String mode = flags.word("auto-compaction-mode", "periodic");
    Duration time = Durations.parse(RETENTION, Durations.withUnit(retention, "h"));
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
      URI url = Urls.parse("initial-cluster", parts[1]);
      URI first = members.putIfAbsent(MemberNames.id("initial-cluster", parts[0]), url);
      if (first != null && !first.equals(url)) {
        flags.warn(
            String.format(
                "\"%s\" in --initial-cluster is not used, because a member has one peer URL; %s must be reachable at \"%s\"",
                url, parts[0], first));
      }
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
      members.put(id, Urls.address(own));
    }
    if (!Urls.address(own).equals(members.get(id))) {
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
        members.remove(id);
        // So it requests to join, which a gateway grants once a client has added its address.
        builder.join(texts(members)).neverVotes().neverBootstraps();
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
      PEER_CLIENT_FILES.stream()
          .filter(flags::has)
          .forEach(flag ->
              flags.warn(
                  "--" + flag + " has no effect without --peer-cert-file and https:// peer URLs"));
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
    TlsConfig tls = CertificateFiles.of(flags, "peer-", authorities, "peer");
    if (PEER_CLIENT_FILES.stream().allMatch(flags::has)) {
      tls = tls.connectWith(CertificateFiles.of(flags, "peer-client-", authorities, "peer"));
    } else if (PEER_CLIENT_FILES.stream().anyMatch(flags::has)) {
      throw new UsageException(
          "--peer-client-cert-file and --peer-client-key-file must be set together",
          "peer-client-cert-file",
          "peer-client-key-file");
    }
    builder.tls(tls);
  }
}
