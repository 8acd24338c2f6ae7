package io.replistore.raft;

import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.SettingsReader;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.raft.internal.MemberOptions;
import io.replistore.raft.internal.common.context.CommonOptions;
import io.replistore.raft.internal.common.identity.RecoveryPoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The configuration of one member of a replicated store. Immutable. Each option of the {@link
 * Builder} documents its unit, its default and its valid values.
 *
 * <pre>{@code
 * RaftStoreConfig config = RaftStoreConfig.builder()
 *     .clusterName("orders")
 *     .self("node-a", "10.0.0.1:7400")
 *     .peers("node-a=10.0.0.1:7400", "node-b=10.0.0.2:7400", "node-c=10.0.0.3:7400")
 *     .tls(TlsConfig.pemFiles(
 *         Path.of("tls/node-a.pem"), Path.of("tls/node-a.key.pem"), Path.of("tls/ca.pem")))
 *     .dataDirectory(Path.of("data/a"))
 *     .build();
 * }</pre>
 */
public final class RaftStoreConfig {
  private static final int PORT = 7400;

  /** Includes the defaults that derive from other options. */
  private final Settings values;

  private final MemberId self;
  private final Map<MemberId, String> peers;
  private final Map<MemberId, String> contacts;
  private final Optional<Discovery> discovery;
  private final List<String> alsoBind;
  private final boolean bindsHostOfSelf;
  private final boolean mayLeaveLoopback;
  private final Optional<TlsConfig> tls;
  private final StoreLimits limits;
  private final Optional<BackupTarget> restoreFrom;

  private RaftStoreConfig(Builder builder, MemberId self, String address, Founders.Origin origin) {
    this.values =
        withDerivedDefaults(builder.values, address)
            .with(Options.QUOTA, builder.limits.quotaBytes());
    this.self = self;
    this.peers = Collections.unmodifiableMap(new LinkedHashMap<>(origin.founders()));
    this.contacts = Collections.unmodifiableMap(new LinkedHashMap<>(origin.contacts()));
    this.discovery = builder.discovery;
    this.alsoBind = List.copyOf(builder.alsoBind);
    this.bindsHostOfSelf =
        !builder.values.hasAny(ConnectionOptions.BIND_HOST) && alsoBind.isEmpty();
    this.mayLeaveLoopback = builder.mayLeaveLoopback();
    this.tls = builder.tls;
    this.limits = builder.limits;
    this.restoreFrom = builder.restoreFrom;
  }

  private static Settings withDerivedDefaults(Settings given, String address) {
    MemoryBudget memory = MemoryBudget.ofMember(given.memoryBytes());
    return given
        .with(ConnectionOptions.ADDRESS, address)
        .withDefault(ConnectionOptions.BIND_HOST, HostPort.hostOf(address))
        .withDefault(ConnectionOptions.BIND_PORT, HostPort.of(address).port())
        .with(Options.MEMORY_BYTES, memory.totalBytes())
        .withDefault(Options.ROCKS_DB_MEMORY_BYTES, memory.rocksDbBytes())
        .withDefault(Options.CACHE_BYTES, memory.cacheBytes());
  }

  private static OptionalInt votersOf(Settings values) {
    return values.find(Options.VOTERS).map(OptionalInt::of).orElse(OptionalInt.empty());
  }

  /** A builder with the default of every option. */
  public static Builder builder() {
    return new Builder();
  }

  /** The name of the cluster. */
  public String clusterName() {
    return values.get(ConnectionOptions.CLUSTER);
  }

  /** This member. */
  public MemberId self() {
    return self;
  }

  /** The advertised peer address of this member, as {@code host:port}. */
  public String selfAddress() {
    return values.get(ConnectionOptions.ADDRESS);
  }

  /**
   * The initial members that bootstrap the cluster, including this one, with their addresses as
   * {@code host:port}; empty if this member joins an existing cluster. An address is empty if
   * {@link #discovery} has to find it.
   */
  public Map<MemberId, String> peers() {
    return peers;
  }

  /** Members of the existing cluster that this member joins; empty if it is an initial member. */
  public Map<MemberId, String> contacts() {
    return contacts;
  }

  /** The directory in which this member keeps its data. */
  public Path dataDirectory() {
    return values.get(ConnectionOptions.DATA_DIRECTORY);
  }

  /** The source of current member addresses; empty if there is none. */
  public Optional<Discovery> discovery() {
    return discovery;
  }

  /** The host name or address to listen on. */
  public String bindHost() {
    return values.get(ConnectionOptions.BIND_HOST);
  }

  /** Whether the application has left the choice of the listening address to the store. */
  boolean bindsHostOfSelf() {
    return bindsHostOfSelf;
  }

  boolean mayLeaveLoopback() {
    return mayLeaveLoopback;
  }

  /** The port to listen on. */
  public int bindPort() {
    return values.get(ConnectionOptions.BIND_PORT);
  }

  /** The further addresses to listen on, each as {@code host:port}. */
  public List<String> alsoBind() {
    return alsoBind;
  }

  /** The TLS configuration for connections between members; empty if they are not encrypted. */
  public Optional<TlsConfig> tls() {
    return tls;
  }

  /** The limits of the store. */
  public StoreLimits limits() {
    return limits;
  }

  /** The timeout of requests whose options have none. */
  public Duration requestTimeout() {
    return values.get(Options.REQUEST_TIMEOUT);
  }

  /** The TTL of the default session. */
  public Duration sessionTtl() {
    return values.get(Options.SESSION_TTL);
  }

  /** The safety margin of sessions that set none; empty for a fifth of their TTL. */
  public Optional<Duration> sessionSafetyMargin() {
    return values.find(Options.SESSION_SAFETY_MARGIN);
  }

  /** Whether this member revokes the sessions of a crashed process that had its data directory. */
  public boolean revokesPredecessorSessions() {
    return values.get(Options.REVOKES_PREDECESSOR_SESSIONS);
  }

  /**
   * How long a follower waits for a message from the leader before it starts an election; extended
   * while the members are slow.
   */
  public Duration electionTimeout() {
    return values.get(Options.ELECTION_TIMEOUT);
  }

  /** The number of applied entries after which a snapshot is taken. */
  public long snapshotEntries() {
    return values.get(Options.SNAPSHOT_ENTRIES);
  }

  /** The size of applied entries, in bytes, after which a snapshot is taken. */
  public long snapshotLogBytes() {
    return values.get(Options.SNAPSHOT_LOG_BYTES);
  }

  /** Whether puts must leave the disk space that deleting all keys takes, however long they are. */
  public boolean reservesForLongKeys() {
    return values.get(Options.RESERVES_FOR_LONG_KEYS);
  }

  /** The rate limit for sending and receiving snapshots, in bytes/s. */
  public long snapshotBytesPerSecond() {
    return values.get(Options.SNAPSHOT_BYTES_PER_SECOND);
  }

  /** The memory budget, on the heap and native, in bytes. */
  public long memoryBytes() {
    return values.get(Options.MEMORY_BYTES);
  }

  /** The native memory that RocksDB may use for the data, in bytes. */
  public long rocksDbMemoryBytes() {
    return values.get(Options.ROCKS_DB_MEMORY_BYTES);
  }

  /** The size of the cache on the heap, in bytes. */
  public long cacheBytes() {
    return values.get(Options.CACHE_BYTES);
  }

  /** The retention policy for automatic compaction. */
  public AutoCompaction autoCompaction() {
    return values.get(Options.HISTORY);
  }

  /** How often the members compare hashes of their data; zero if they never do. */
  public Duration corruptionCheckInterval() {
    return values.get(Options.CORRUPTION_CHECK_INTERVAL);
  }

  /** The length of the rollback window after an upgrade. */
  public Duration finalizeUpgradeAfter() {
    return values.get(Options.FINALIZE_UPGRADE_AFTER);
  }

  /**
   * Whether the leader may serve reads without a quorum round trip while it holds a leader lease.
   */
  public boolean leaderLeaseReads() {
    return values.get(Options.LEADER_LEASE_READS);
  }

  /** Whether this member replaces damaged data with a copy from the other members. */
  public boolean selfRepair() {
    return values.get(Options.SELF_REPAIR);
  }

  /** The number of voters that the autopilot maintains; empty if membership is managed manually. */
  public OptionalInt voters() {
    return votersOf(values);
  }

  /** How long {@link RaftStore#open} waits for this member to catch up with a running cluster. */
  public Duration catchUpTimeout() {
    return values.get(Options.CATCH_UP_TIMEOUT);
  }

  /** The grace period: how long a member may be unreachable before the autopilot replaces it. */
  public Duration autopilotGracePeriod() {
    return values.get(Options.AUTOPILOT_GRACE_PERIOD);
  }

  /** The failure domain of this member; empty if it is not set. */
  public String zone() {
    return values.get(Options.ZONE);
  }

  /** Whether the autopilot never promotes this member to a voter. */
  public boolean neverVotes() {
    return values.get(Options.NEVER_VOTES);
  }

  /** The maximum number of learners that the autopilot adds. */
  public int learnersMax() {
    return values.get(Options.LEARNERS_MAX);
  }

  /** The member, cluster ID and log index from which a new cluster is forced, if any. */
  public Optional<String> forceNewCluster() {
    return values.find(Options.FORCE_NEW_CLUSTER);
  }

  /** Whether this member never bootstraps a cluster, except from a restored backup. */
  public boolean neverBootstraps() {
    return values.get(Options.NEVER_BOOTSTRAPS);
  }

  /** The backups from which a new cluster starts; empty if it starts without data. */
  public Optional<BackupTarget> restoreFrom() {
    return restoreFrom;
  }

  /** All options, for logs; they contain no secrets. */
  @Override
  public String toString() {
    return "RaftStoreConfig["
        + String.join(
            ", ",
            "clusterName=" + clusterName(),
            "self=" + self,
            "selfAddress=" + selfAddress(),
            "peers=" + peers,
            "contacts=" + contacts,
            "dataDirectory=" + dataDirectory(),
            "discovery=" + discovery.isPresent(),
            "bindHost=" + bindHost(),
            "bindPort=" + bindPort(),
            "alsoBind=" + alsoBind,
            "bindsHostOfSelf=" + bindsHostOfSelf,
            "mayLeaveLoopback=" + mayLeaveLoopback,
            "tls=" + tls,
            "limits=" + limits,
            values.describe(),
            "restoreFrom=" + restoreFrom.isPresent())
        + "]";
  }

  /** A builder for the configuration. Not thread-safe. */
  public static final class Builder {
    private Settings values = Settings.none(StoreKind.RAFT);
    private Optional<BackupTarget> restoreFrom = Optional.empty();
    private Optional<Discovery> discovery = Optional.empty();
    private final List<String> alsoBind = new ArrayList<>();
    private Optional<TlsConfig> tls = Optional.empty();
    private StoreLimits limits = StoreLimits.DEFAULT;

    private Builder() {}

    private <T> Builder set(Option<T> option, T value) {
      values = values.with(option, value);
      return this;
    }

    /**
     * Sets options from the {@code replistore.*} properties of the Spring Boot starter, such as
     * {@code replistore.data-directory} or {@code REPLISTORE_DATA_DIRECTORY}. Other keys are
     * ignored. An absent or empty property leaves its option unchanged, and {@code false} does not
     * undo a call such as {@link #allowPlaintextOutsideLoopback}.
     *
     * <p>The finer rules are:
     *
     * <ul>
     *   <li>Kubernetes' service links are ignored.
     *   <li>Placeholders, comments after a value, curly quotes, indexes such as {@code peers[0]},
     *       and a leading {@code ~} are rejected. From a path, a comment and curly quotes are
     *       removed with a warning.
     *   <li>A bare number is rejected if it is implausibly small. For {@code
     *       corruption-check-interval}, 3600 and its multiples up to 86400 mean seconds, unless
     *       they end in 000.
     *   <li>If a path exists under its literal name, with quotes, a comment or {@code $HOME}, the
     *       member keeps using it, and logs a warning.
     *   <li>An empty {@code peers} or {@code discover} is rejected if the member would then
     *       bootstrap alone although {@code voters} is 3 or more.
     *   <li>Errors show neither the value of an unknown property, nor a private key that was given
     *       in place of its path.
     * </ul>
     *
     * @param sources {@code Properties}, {@code System.getenv()} or other maps; the last value of a
     *     property wins, and {@code join} also replaces the {@code peers} of an earlier source
     * @throws InvalidConfigException if a property is unknown or malformed. An unknown environment
     *     variable is only logged, unless it looks like a typo
     */
    public Builder settings(Map<?, ?>... sources) {
      return apply(SettingsReader.read(StoreKind.RAFT, null, sources));
    }

    /**
     * Like {@link #settings(Map...)}, with a properties file as the first source.
     *
     * <p>The file is UTF-8, has at most 4 MiB, and may hold other properties too. A line may start
     * with {@code export}.
     *
     * @throws InvalidConfigException also if the file cannot be read, or if a line would not take
     *     effect: the rest of a list whose line does not end with a backslash, a property after a
     *     line that does, a YAML or INI section, or an indented {@code export}
     */
    public Builder settings(Path file, Map<?, ?>... overrides) {
      return apply(
          SettingsReader.read(StoreKind.RAFT, Objects.requireNonNull(file, "file"), overrides));
    }

    Builder apply(Settings read) {
      values = values.with(read);
      return read.translating(() -> MemberOptions.apply(read, limits(read.withQuota(limits))));
    }

    /**
     * The name of the cluster. Required. It must be the same on all members, and clusters that can
     * reach each other must have different names. It is a letter, followed by up to 63 letters,
     * digits, hyphens and underscores.
     */
    public Builder clusterName(String name) {
      return set(ConnectionOptions.CLUSTER, name);
    }

    /**
     * The name of this member, and its advertised peer address. Required, except with {@link
     * #discover}: then the default is the host name of this machine, and its address with {@link
     * #bindPort} or 7400. Both must also be in the list of {@link #peers}, if there is one. The
     * name of a member can never change. Its address can: open the member at the new one, and it
     * announces that to the other members.
     *
     * @param name a valid name for a {@link MemberId}
     * @param address {@code host:port}, where the host is a host name, an IPv4 address or an IPv6
     *     address in brackets, and the port is from 1 to 65,535
     */
    public Builder self(String name, String address) {
      return self(name).selfAddress(address);
    }

    /**
     * Sets only the name of this member. Its address is then its entry in {@link #peers}, or with
     * {@link #discover} that of the machine.
     */
    public Builder self(String name) {
      return set(ConnectionOptions.MEMBER, name);
    }

    /**
     * Sets only the address of this member, for {@link #discover}: its name then defaults to the
     * host name.
     */
    public Builder selfAddress(String address) {
      return set(ConnectionOptions.ADDRESS, address);
    }

    /**
     * The initial members that bootstrap the cluster, including this one, each as {@code
     * name=host:port}; an argument may hold several, separated by commas. The list must be the same
     * on all of them, and no name or address may occur twice. Addresses are compared as text, so
     * {@code localhost} and {@code 127.0.0.1} count as different. Default: this member alone.
     *
     * <p>All of them must be running for the bootstrap, because a missing one may have the data of
     * an existing cluster. The names are only used at bootstrap. After that, the cluster itself
     * stores its membership, including all changes through {@link
     * io.replistore.api.cluster.Membership}, but keep a running member in the list: a member that
     * has lost its data rejoins only a cluster that responds at a configured address. The addresses
     * are also tried if a member is unreachable at its last known address, so members find each
     * other even if all of them have moved.
     *
     * <p>The exception is a cluster with fewer than three voters, such as an instance that has run
     * alone: it adds the listed peers when they start with this option and an empty directory.
     */
    public Builder peers(String... nameAndAddress) {
      return set(ConnectionOptions.PEERS, Addresses.split(nameAndAddress));
    }

    /**
     * Makes this member join an existing cluster, instead of bootstrapping one with {@link #peers}.
     * After it has been opened, it waits until it is added by a call of {@link
     * io.replistore.api.cluster.Membership#add} on a member of the cluster, and then receives its
     * data from the leader. The option need not be removed when this member is reopened.
     *
     * @param nameAndAddress one or more other members of the cluster, each as {@code
     *     name=host:port}. While this member has no data, one of them must be running
     */
    public Builder join(String... nameAndAddress) {
      return set(ConnectionOptions.JOIN, Addresses.split(nameAndAddress));
    }

    /**
     * Queries {@code discovery} for addresses when members are unreachable at their last known
     * ones. Without {@link #peers}, this member joins an existing cluster, as with {@link #join},
     * and waits to be added. Default: no discovery.
     */
    public Builder discover(Discovery discovery) {
      this.discovery = Optional.of(discovery);
      return this;
    }

    /**
     * Names the initial members, which bootstrap the cluster. Use this instead of {@link #peers}
     * when {@link #discover} finds their addresses. Must be the same on all members. All of them
     * must have been reachable once before anything is stored, so the cluster is never bootstrapped
     * twice. All other members only join.
     *
     * <p>Default: if the name of this member ends in a number and {@link #voters} is set, that many
     * names, numbered from 0. So with {@code voters(3)}, the pods {@code orders-0}, {@code
     * orders-1} and {@code orders-2} bootstrap the cluster. If the host in the address of this
     * member also begins with its name, the addresses of the other members are derived from it, and
     * no discovery is needed.
     */
    public Builder initialMembers(String... names) {
      return set(ConnectionOptions.INITIAL_MEMBERS, List.of(names));
    }

    /**
     * Prevents this member from bootstrapping an empty cluster. Once the cluster is running, set it
     * on all members: then not even the loss of all disks at once creates a new cluster under the
     * old name, unless you restore a backup. Default: the member bootstraps a cluster with the
     * other initial members if all of them are new.
     */
    public Builder neverBootstraps() {
      return set(Options.NEVER_BOOTSTRAPS, true);
    }

    /**
     * Recovers from the permanent loss of a majority when this member is opened, as {@link
     * RaftRecovery#forceNewCluster(RaftStoreConfig, Path)} does. <b>Writes that only the lost
     * members had are gone.</b> The option is safe to set on all members and to leave set: it is
     * ignored on other members, once the cluster has recovered or regained its quorum, and unless a
     * majority of the voters responds without data. Opening waits up to 15 s for these responses.
     *
     * @param point {@code member:clusterId:lastIndex}, as the surviving member reports it in its
     *     log and in {@code NoLeaderException}
     */
    public Builder forceNewCluster(String point) {
      return set(
          Options.FORCE_NEW_CLUSTER,
          RecoveryPoint.parse(ConfigChecks.require("forceNewCluster", point)).toString());
    }

    /**
     * Starts a cluster that would otherwise be bootstrapped empty from the newest scheduled backup
     * in {@code target}. Set it on all initial members, and leave it set: a member that has data or
     * finds a cluster does not read the target. Default: a new cluster starts empty.
     *
     * <p>If the target has no backup with this cluster's name, the cluster starts empty, unless
     * {@link #neverBootstraps} is set. Otherwise all initial members must be running and find the
     * same backup. While the target cannot be read, or has backups of several cluster IDs of which
     * none succeeds the others, the member waits and reports why. A {@code BackupFolder} must
     * exist.
     *
     * <p>Earlier clusters that were never written to are ignored. A waiting member retries every 5
     * s. If the members' targets differ, restart them with the same one. Members that lose their
     * disks one after another restore as soon as the last of them responds without data.
     *
     * <p>A running learner that still has data prevents the restore, because its data is newer. A
     * learner that was down during the restore keeps its data, and is not ready. To continue with
     * that data, and lose the writes since the restore:
     *
     * <ol>
     *   <li>Leave the learner running. Stop the voters, move their directories aside, and start
     *       them empty. This option can stay set.
     *   <li>Restart the learner with the {@link #forceNewCluster} value that it now reports.
     *   <li>The former learner is now a voter, and the others rejoin as voters, so there is one
     *       more than before. To make it a learner again, call {@code forget} for it on another
     *       member, restart it with {@link #join}, and call {@code addLearner}.
     * </ol>
     */
    public Builder restoreFrom(BackupTarget target) {
      restoreFrom = Optional.of(target);
      return this;
    }

    /**
     * The directory in which this member keeps its data. Required. It is created if it does not
     * exist. It must not be used for anything else, and must not be copied to another member.
     *
     * <p>A member that has lost its directory may be reopened with an empty one. It catches up from
     * the other members, and then votes again, unless the autopilot has promoted a spare learner in
     * its place. Until then, they must form a quorum without it. <b>Never open it with an old
     * copy</b>: it would have forgotten how it voted since then. The store detects if a part of the
     * directory is missing or older than the rest, but not if all of it is old.
     *
     * <p>A member stops if its files are deleted, and {@code close()} then waits until it has saved
     * its data. So close a store in a test before you delete its directory.
     *
     * <p>RocksDB cannot name a folder with an emoji, or with any non-ASCII character unless the
     * locale is UTF-8. On Linux the store reaches such a folder through {@code /proc}, and keeps it
     * open until the JVM exits. On macOS, {@code open} rejects the path. On Windows, the store
     * retries its renames, deletes and snapshots for 2 s while another program has a file open, but
     * RocksDB does not retry its other file operations.
     */
    public Builder dataDirectory(Path directory) {
      return set(ConnectionOptions.DATA_DIRECTORY, directory);
    }

    /**
     * The host name or address to listen on, if it differs from the advertised one. Default: the
     * host in the address of this member. If that is a name that resolves to loopback although
     * peers are on other machines, the member also listens on the address that reaches them,
     * provided that it has {@link #tls} or {@link #allowPlaintextOutsideLoopback}.
     */
    public Builder bindHost(String host) {
      return set(ConnectionOptions.BIND_HOST, host);
    }

    /**
     * The port to listen on, if it differs from the advertised one, as with {@code docker run -p
     * 17400:7400}. Default: the port in the address of this member.
     */
    public Builder bindPort(int port) {
      return set(ConnectionOptions.BIND_PORT, port);
    }

    /**
     * Listens on a further address, such as that of a second network interface. Call this once for
     * each address. Default: none.
     *
     * @param port from 1 to 65,535
     */
    public Builder alsoBind(String host, int port) {
      ConfigChecks.requirePort("bindPort", port);
      alsoBind.add(Objects.requireNonNull(host, "host") + ":" + port);
      return this;
    }

    /**
     * Enables mutual TLS: encrypts all connections between members, and accepts only peers with a
     * trusted certificate. Must be used on all members or on none. Default: no encryption.
     */
    public Builder tls(TlsConfig config) {
      tls = Optional.of(config);
      return this;
    }

    /**
     * Allows this member to listen on a non-loopback address although {@link #tls} is not set.
     * <b>Any host that can reach this address can then read and write the store</b>, because
     * connections are neither encrypted nor authenticated. Use this only in an isolated network.
     * Without this option and without {@link #tls}, {@link #build} accepts only loopback addresses.
     */
    public Builder allowPlaintextOutsideLoopback() {
      return set(ConnectionOptions.PLAINTEXT_ALLOWED, true);
    }

    /**
     * The limits of the store; should be the same on all members. {@link
     * StoreLimits#requestBytesMax()} can be at most 8 MiB, because heartbeats use the same
     * connection as requests and would be delayed by a larger one. Default: {@link
     * StoreLimits#DEFAULT}.
     */
    public Builder limits(StoreLimits storeLimits) {
      limits = Objects.requireNonNull(storeLimits, "storeLimits");
      return this;
    }

    /**
     * The timeout of requests whose options have none. From 1 ms to 1 day; default 5 s. It should
     * be several times the {@link #electionTimeout}, otherwise requests fail whenever the leader
     * changes.
     */
    public Builder requestTimeout(Duration timeout) {
      return set(Options.REQUEST_TIMEOUT, timeout);
    }

    /**
     * The TTL of this member's default session, and of sessions and registrations that set none.
     * Within the {@link #limits} for a lease TTL; default 15 s. A longer pause or failover loses
     * the session.
     */
    public Builder sessionTtl(Duration ttl) {
      return set(Options.SESSION_TTL, ttl);
    }

    /**
     * Sets the {@linkplain SessionOptions#safetyMargin(Duration) safety margin} of the default
     * session, and of sessions that set none: how long before its lease can expire a holder gives
     * up. At most half of the session TTL; the default is a fifth of each session's TTL.
     */
    public Builder sessionSafetyMargin(Duration margin) {
      return set(Options.SESSION_SAFETY_MARGIN, margin);
    }

    /**
     * After a crash, revokes the sessions of the previous process, so that its locks, leaderships,
     * claims and ephemeral keys are released before their TTL. Off by default. Both processes must
     * have this option.
     *
     * <p>The member acts only on proof that the previous process has ended: it holds the lock on
     * the same file of the data directory, under the same running Linux kernel, on a local file
     * system. After a reboot, on a copied or moved volume, on a network file system, and on other
     * operating systems, the sessions expire as usual. Leases that the application has granted
     * itself are never revoked.
     *
     * <p>Work can outlive its process, as a request to another system or a child process does. If
     * you set a {@linkplain #sessionSafetyMargin safety margin}, a session is therefore revoked
     * only when that margin has passed since the restart. Do not use this option if unfenced work
     * relies on the whole TTL, if another process renews the lease of a session, or if running
     * machines are cloned.
     */
    public Builder revokesPredecessorSessions() {
      return set(Options.REVOKES_PREDECESSOR_SESSIONS, true);
    }

    /**
     * How long a follower waits for a message from the leader before it starts an election. The
     * leader sends three heartbeats in this period. From 50 ms to 1 minute; default 400 ms; should
     * be the same on all members.
     *
     * <p>Without a leader, writes are unavailable. When a leader falls silent, failover takes 1 to
     * 1.5 election timeouts, and a fraction of one if its address refuses connections, so a larger
     * value lengthens the outage. If the JVM of the leader pauses for longer than this, another
     * leader is elected, so a smaller value causes needless elections. The members measure their
     * message latency, and wait up to 8x as long while it is high. Choose 1 to 2 s on small
     * machines, in containers with a CPU limit, and if members are in different regions or often
     * have longer pauses.
     */
    public Builder electionTimeout(Duration timeout) {
      return set(Options.ELECTION_TIMEOUT, timeout);
    }

    /**
     * The number of applied entries after which a snapshot is taken and older entries are removed
     * from the log. Positive; default 100,000. A member that needs entries that were already
     * removed receives the snapshot instead; meanwhile the leader removes no entry that the member
     * will need next.
     */
    public Builder snapshotEntries(long entries) {
      return set(Options.SNAPSHOT_ENTRIES, entries);
    }

    /**
     * The size of applied entries, in bytes, after which a snapshot is taken, even if {@link
     * #snapshotEntries} is not reached. Positive; default 256 MiB. The log can take up to about 3x
     * this much disk space, and up to 6x on a leader while another member is catching up. If
     * catching up takes even longer, the member receives a newer snapshot and starts again, so set
     * a larger value for a large store with a high write rate. A member lowers it to 1/16 of the
     * disk space that is available to it.
     */
    public Builder snapshotLogBytes(long bytes) {
      return set(Options.SNAPSHOT_LOG_BYTES, bytes);
    }

    /**
     * Rejects puts before the keys become too large to be deleted on this member's volume. A delete
     * and a compaction write each key five more times, so data that consists mostly of keys can
     * then fill only about a third of the volume. Default: the member accepts such puts, and raises
     * {@code LOW_DISK_SPACE}. Deleting most keys can then fill the volume, which stops the member
     * until the volume is enlarged.
     */
    public Builder reservesForLongKeys() {
      return set(Options.RESERVES_FOR_LONG_KEYS, true);
    }

    /**
     * The rate limit for sending a snapshot to another member, in bytes/s, which leaves network and
     * disk bandwidth for writes. At least 1 MiB/s; default 200 MiB/s.
     */
    public Builder snapshotBytesPerSecond(long bytes) {
      return set(Options.SNAPSHOT_BYTES_PER_SECOND, bytes);
    }

    /**
     * The memory budget of this member and its gateway, on the heap and native, from which all
     * memory limits derive. At least 128 MiB, or the default if that is less. At most the
     * container's limit, and on Linux, RocksDB's share must fit into the machine's memory. By
     * default 3/4 of the heap, plus 176 MiB of native memory, or less in a small container. Set it
     * if the application needs much of the heap, or if several stores share a JVM.
     */
    public Builder memoryBytes(long bytes) {
      return set(Options.MEMORY_BYTES, bytes);
    }

    /**
     * The native memory that RocksDB may use for the data, in bytes: write buffers and the block
     * cache. At least 16 MiB; overrides its share of {@link #memoryBytes}, by default 128 MiB.
     */
    public Builder rocksDbMemoryBytes(long bytes) {
      return set(Options.ROCKS_DB_MEMORY_BYTES, bytes);
    }

    /**
     * The size of the on-heap cache, in bytes. It holds the latest versions of frequently read
     * keys. Not negative; overrides its share of {@link #memoryBytes}, by default 1/16 of the heap.
     * Repeatedly read ranges take up to as much in addition, and the key metadata that writes need
     * takes up to half as much.
     */
    public Builder cacheBytes(long bytes) {
      return set(Options.CACHE_BYTES, bytes);
    }

    /**
     * The retention policy for automatic compaction; should be the same on all members. Default:
     * {@link AutoCompaction#nearQuota()}.
     */
    public Builder autoCompaction(AutoCompaction rule) {
      return set(Options.HISTORY, rule);
    }

    /**
     * How often the members compare hashes of their data. They also do so shortly after a member
     * has started, and before a scheduled full backup. A member that differs from a majority of
     * voters {@linkplain #selfRepair repairs itself}; without such a majority, {@link
     * io.replistore.api.cluster.Alarm#CORRUPT} is raised. From 100 ms to 30 days, or zero for no
     * checks at all; default 1 hour; should be the same on all members.
     *
     * <p>A check normally uses up to 10 % of one core, and about 2 % in the first 30 s after a
     * start. Restarts cause at most one check per interval. The check for a backup starts up to 15
     * minutes before the backup is due, and delays it by at most 10 s.
     */
    public Builder corruptionCheckInterval(Duration interval) {
      return set(Options.CORRUPTION_CHECK_INTERVAL, interval);
    }

    /**
     * Sets how long all members must have run this release before an upgraded cluster switches to
     * its storage format. Until then, they can be rolled back to the previous release. Default 7
     * days. The leader's value applies.
     *
     * @param time zero to switch as soon as all members are upgraded. With 100 years or more, such
     *     as {@code ChronoUnit.FOREVER.getDuration()}, only {@link
     *     io.replistore.api.cluster.Cluster#finalizeUpgrade} switches
     */
    public Builder finalizeUpgradeAfter(Duration time) {
      return set(Options.FINALIZE_UPGRADE_AFTER, time);
    }

    /**
     * Allows the leader to serve linearizable reads and to renew leases immediately, while it holds
     * a leader lease. Must be set on all members or on none, and with it the {@link
     * #electionTimeout} must be the same on all; close all of them before you change either. Off by
     * default. The leader obtains its lease when a quorum has confirmed its leadership. The lease
     * lasts for 3/4 of the election timeout, and reads renew it when half of that has passed.
     * Without a lease, and on followers, a read first waits for such a confirmation, as it does
     * without this option.
     *
     * <p><b>Assumption:</b> clock drift is bounded. While the clock of the leader counts 3/4 of the
     * election timeout, that of another member must not count all of it. Clock offsets do not
     * matter, and neither do process pauses and message delays. If this assumption is violated, for
     * example by live migration of a virtual machine, or on a machine that suspends, a read may be
     * stale, and a lease may expire slightly before its holder expects it. Without this option that
     * never happens.
     *
     * <p><b>Cost:</b> a member that has confirmed a leader does not vote for another one for an
     * election timeout, and neither does a member that has just been opened. So failover can take
     * longer. When a leader transfers leadership or is closed, it first releases the other members
     * from this promise.
     */
    public Builder leaderLeaseReads() {
      return set(Options.LEADER_LEASE_READS, true);
    }

    /**
     * Whether this member repairs itself when its data is damaged; on by default. Once a majority
     * of the voters is healthy without it, it moves its files to {@code damaged} in its data
     * directory and receives a fresh copy. The store stays open meanwhile: requests fail with
     * {@code UnavailableException}, and watchers end with {@code WatchSignal.Compacted}. If this is
     * off, the member stops with {@code CorruptionException} instead.
     *
     * <p>Namespaces, listeners, meters and the gateway remain valid. {@code open} can also return
     * during a repair, and whatever you start then begins to work when the repair ends.
     *
     * <ul>
     *   <li>Sessions expire if the repair lasts longer than their TTL.
     *   <li>Watchers receive nothing until they end, because they may have seen wrong data.
     *   <li>Views and recipes read their data again. If a configuration is opened during the
     *       repair, its reads wait for the stored values, without a time limit.
     *   <li>Topic subscriptions continue after their last message, or report a possible gap if they
     *       had none or cannot find it.
     *   <li>The member's revision can be lower afterwards if its data differed.
     * </ul>
     *
     * <p>The member deletes {@code damaged} at once if the volume has less than twice its size
     * free. One of fewer than three voters stops instead of repairing itself. One of two voters
     * first asks the other whether the cluster has grown: for one {@link #requestTimeout} while it
     * opens, and otherwise for a minute. With {@link #voters} of 3 or more, it keeps asking.
     */
    public Builder selfRepair(boolean enabled) {
      return set(Options.SELF_REPAIR, enabled);
    }

    /**
     * Enables the autopilot, which maintains this number of voters: 1, 3, 5 or 7. It adds instances
     * that {@link #join} as learners, promotes one to replace a voter that is unreachable for
     * longer than {@link #autopilotGracePeriod}, and removes learners that are gone. Must be the
     * same on all members; while it is not, as during a rolling update, the autopilot makes no
     * changes. Default: the membership only changes through {@link
     * io.replistore.api.cluster.Membership}.
     *
     * <p>A new instance may reuse the address of a lost one, as pods do. The lost member is then
     * listed with a placeholder such as {@code orders-2.invalid.:1}, and remains a voter until it
     * returns or is replaced. If an instance returns after it has transferred its vote in a
     * scale-down, the votes are spread again after the grace period.
     */
    public Builder voters(int number) {
      return set(Options.VOTERS, number);
    }

    /**
     * How long {@link RaftStore#open} waits for this member to catch up, if a peer reports a
     * leader. From zero to 1 day; default 10 s. After this time, {@code open} logs a warning and
     * returns, and the member catches up in the background. Until then its views and serializable
     * reads show old data, and its watches report old writes as new ones.
     *
     * <p>With zero, {@code open} does not wait for the other members. That suits a program that
     * opens a member first and {@linkplain io.replistore.api.cluster.Membership#add adds} it
     * afterwards.
     */
    public Builder catchUpTimeout(Duration timeout) {
      return set(Options.CATCH_UP_TIMEOUT, timeout);
    }

    /**
     * The autopilot's grace period: how long a member may be unreachable before it is replaced or
     * removed. From 1 s to 30 days; default 15 minutes. It should be longer than any restart: a
     * member that returns in time keeps its role. Only used with {@link #voters}, and must then be
     * the same on all members. Each new leader counts from zero. The autopilot also waits 1/15 of
     * it after every change of the voters.
     */
    public Builder autopilotGracePeriod(Duration duration) {
      return set(Options.AUTOPILOT_GRACE_PERIOD, duration);
    }

    /**
     * The failure domain of this member, such as the name of a data center or an availability zone.
     * The autopilot spreads the {@link #voters} over as many zones as there are. Up to 64 printable
     * ASCII characters. Default: none.
     */
    public Builder zone(String name) {
      return set(Options.ZONE, name);
    }

    /**
     * Prevents the autopilot from promoting this member to a voter. For short-lived instances, and
     * those without a persistent disk. Such an instance does not wait at its start for the
     * replacement of a voter that is down, and does not hasten it. Default: it may be promoted.
     */
    public Builder neverVotes() {
      return set(Options.NEVER_VOTES, true);
    }

    /**
     * The maximum number of learners that the autopilot adds; see {@link #voters}. From 0 to 100,
     * which is the default. Further instances wait until a learner slot is free.
     */
    public Builder learnersMax(int number) {
      return set(Options.LEARNERS_MAX, number);
    }

    private boolean mayLeaveLoopback() {
      return values.get(ConnectionOptions.PLAINTEXT_ALLOWED) || tls.isPresent();
    }

    private MemberId nameOrDefault() {
      boolean isDefault = !values.hasAny(ConnectionOptions.MEMBER) && discovery.isPresent();
      return MemberId.of(
          isDefault
              ? ConfigChecks.require("self", LocalHost.name())
              : values.get(ConnectionOptions.MEMBER));
    }

    private String addressOrDefault(MemberId self, List<String> peers) {
      boolean isGiven = values.hasAny(ConnectionOptions.ADDRESS);
      if (!isGiven && !peers.isEmpty()) {
        return Addresses.ofPeer(self, peers);
      }
      if (!isGiven && discovery.isEmpty()) {
        throw new InvalidConfigException(
            "selfAddress", "", "must be given, unless this member is listed in peers");
      }
      int port = values.find(ConnectionOptions.BIND_PORT).orElse(PORT);
      String address =
          isGiven
              ? values.get(ConnectionOptions.ADDRESS)
              : ConfigChecks.require(
                  "selfAddress", LocalHost.reachedAt(port, discovery, mayLeaveLoopback()));
      Addresses.check("self", address);
      return address;
    }

    /**
     * Validates all options and builds the configuration.
     *
     * @throws InvalidConfigException if a required option is missing, or an option has an invalid
     *     value
     */
    public RaftStoreConfig build() {
      RaftStoreConfig config = values.translating(this::validated);
      values.requireOthers(config.voters().orElse(1), config.peers().size());
      return config;
    }

    private RaftStoreConfig validated() {
      ConfigChecks.requireClusterName(values.get(ConnectionOptions.CLUSTER));
      values.get(ConnectionOptions.DATA_DIRECTORY); // throws if it is missing
      values.check();
      ConfigChecks.requireLimits(limits);
      List<String> peers = values.get(ConnectionOptions.PEERS);
      MemberId self = nameOrDefault();
      String address = addressOrDefault(self, peers);
      Founders known =
          new Founders(
              peers,
              values.get(ConnectionOptions.JOIN),
              values.get(ConnectionOptions.INITIAL_MEMBERS),
              votersOf(values),
              discovery.isPresent(),
              values.get(Options.NEVER_VOTES));
      RaftStoreConfig config =
          new RaftStoreConfig(this, self, address, known.originOf(self, address));
      CommonOptions.of(config);
      if (!mayLeaveLoopback()) {
        Addresses.requireLoopback("bindHost", config.bindHost());
        alsoBind.forEach(other -> Addresses.requireLoopback("bindHost", HostPort.hostOf(other)));
      }
      return config;
    }
  }
}
