package io.replistore.raft;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.maintenance.AutoCompaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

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
  /** The port of members that do not say where they are reached. */
  private static final int PORT = 7400;

  /** The cache gets one of so many parts of the heap. */
  private static final int CACHE_PARTS_OF_HEAP = 16;

  private final String clusterName;
  private final MemberId self;
  private final String selfAddress;
  private final Map<MemberId, String> peers;
  private final Map<MemberId, String> contacts;
  private final Path dataDirectory;
  private final Optional<Discovery> discovery;
  private final String bindHost;
  private final int bindPort;
  private final Optional<TlsConfig> tls;
  private final StoreLimits limits;
  private final Duration requestTimeout;
  private final Duration electionTimeout;
  private final long snapshotEntries;
  private final long snapshotLogBytes;
  private final long snapshotBytesPerSecond;
  private final long rocksDbMemoryBytes;
  private final long cacheBytes;
  private final AutoCompaction autoCompaction;
  private final boolean leaderLeaseReads;
  private final OptionalInt voters;
  private final Duration patience;
  private final String zone;
  private final boolean neverVotes;
  private final int learnersMax;
  private final boolean neverFounds;

  private RaftStoreConfig(
      Builder builder, MemberId self, String selfAddress, Founders.Origin origin) {
    this.clusterName = ConfigChecks.requireName("clusterName", builder.clusterName);
    this.self = self;
    this.selfAddress = selfAddress;
    this.peers = Collections.unmodifiableMap(new LinkedHashMap<>(origin.founders()));
    this.contacts = Collections.unmodifiableMap(new LinkedHashMap<>(origin.contacts()));
    this.dataDirectory = ConfigChecks.require("dataDirectory", builder.dataDirectory);
    this.discovery = builder.discovery;
    this.bindHost = builder.bindHost.orElseGet(() -> Addresses.hostOf(selfAddress));
    this.bindPort = builder.bindPort.orElseGet(() -> Addresses.portOf(selfAddress));
    this.tls = builder.tls;
    this.limits = ConfigChecks.require("limits", builder.limits);
    this.requestTimeout = builder.requestTimeout;
    this.electionTimeout = builder.electionTimeout;
    this.snapshotEntries = builder.snapshotEntries;
    this.snapshotLogBytes = builder.snapshotLogBytes;
    this.snapshotBytesPerSecond = builder.snapshotBytesPerSecond;
    this.rocksDbMemoryBytes = builder.rocksDbMemoryBytes;
    this.cacheBytes = builder.cacheBytes;
    this.autoCompaction = ConfigChecks.require("autoCompaction", builder.autoCompaction);
    this.leaderLeaseReads = builder.leaderLeaseReads;
    this.voters = builder.voters;
    this.patience = builder.patience;
    this.zone = builder.zone;
    this.neverVotes = builder.neverVotes;
    this.learnersMax = builder.learnersMax;
    this.neverFounds = builder.neverFounds;
  }

  /** A builder with the default of every option. */
  public static Builder builder() {
    return new Builder();
  }

  /** The name of the cluster. */
  public String clusterName() {
    return clusterName;
  }

  /** This member. */
  public MemberId self() {
    return self;
  }

  /** Where the others reach this member, as {@code host:port}. */
  public String selfAddress() {
    return selfAddress;
  }

  /**
   * The founding members of the cluster, including this one, with their addresses as {@code
   * host:port}; empty if this member joins an existing cluster. An address is empty if {@link
   * #discovery} has to find it.
   */
  public Map<MemberId, String> peers() {
    return peers;
  }

  /** Members of the existing cluster that this member joins; empty if it is a founding member. */
  public Map<MemberId, String> contacts() {
    return contacts;
  }

  /** The directory in which this member keeps its data. */
  public Path dataDirectory() {
    return dataDirectory;
  }

  /** What says where members may be now; empty if nothing does. */
  public Optional<Discovery> discovery() {
    return discovery;
  }

  /** The host name or address to listen on. */
  public String bindHost() {
    return bindHost;
  }

  /** The port to listen on. */
  public int bindPort() {
    return bindPort;
  }

  /** The encryption of connections between members; empty if they are not encrypted. */
  public Optional<TlsConfig> tls() {
    return tls;
  }

  /** The limits of the store. */
  public StoreLimits limits() {
    return limits;
  }

  /** The timeout of requests whose options have none. */
  public Duration requestTimeout() {
    return requestTimeout;
  }

  /**
   * How long a member waits for a message of its leader before it stands for election; longer while
   * the members are slow.
   */
  public Duration electionTimeout() {
    return electionTimeout;
  }

  /** The number of applied entries after which a snapshot is taken. */
  public long snapshotEntries() {
    return snapshotEntries;
  }

  /** The size of applied entries, in bytes, after which a snapshot is taken. */
  public long snapshotLogBytes() {
    return snapshotLogBytes;
  }

  /** How fast snapshots are sent and received, in bytes per second. */
  public long snapshotBytesPerSecond() {
    return snapshotBytesPerSecond;
  }

  /** The native memory that RocksDB may use for the data, in bytes. */
  public long rocksDbMemoryBytes() {
    return rocksDbMemoryBytes;
  }

  /** The size of the cache on the heap, in bytes. */
  public long cacheBytes() {
    return cacheBytes;
  }

  /** Which part of the history is kept by automatic compaction. */
  public AutoCompaction autoCompaction() {
    return autoCompaction;
  }

  /** Whether the leader may answer reads without a round to a quorum while it holds a lease. */
  public boolean leaderLeaseReads() {
    return leaderLeaseReads;
  }

  /** How many members the cluster lets vote; empty if it leaves that to people. */
  public OptionalInt voters() {
    return voters;
  }

  /** How long a member may be silent before another one takes its place. */
  public Duration patience() {
    return patience;
  }

  /** Where this member runs; empty if it does not say. */
  public String zone() {
    return zone;
  }

  /** Whether this member is never made a voter by the cluster itself. */
  public boolean neverVotes() {
    return neverVotes;
  }

  /** How many learners the cluster takes in by itself. */
  public int learnersMax() {
    return learnersMax;
  }

  /** Whether this member founds no cluster, unless it begins with a backup. */
  public boolean neverFounds() {
    return neverFounds;
  }

  /** All options, for logs; nothing secret is in them. */
  @Override
  public String toString() {
    return "RaftStoreConfig["
        + String.join(
            ", ",
            "clusterName=" + clusterName,
            "self=" + self,
            "selfAddress=" + selfAddress,
            "peers=" + peers,
            "contacts=" + contacts,
            "dataDirectory=" + dataDirectory,
            "discovery=" + discovery.isPresent(),
            "bindHost=" + bindHost,
            "bindPort=" + bindPort,
            "tls=" + tls,
            "limits=" + limits,
            "requestTimeout=" + requestTimeout,
            "electionTimeout=" + electionTimeout,
            "snapshotEntries=" + snapshotEntries,
            "snapshotLogBytes=" + snapshotLogBytes,
            "snapshotBytesPerSecond=" + snapshotBytesPerSecond,
            "rocksDbMemoryBytes=" + rocksDbMemoryBytes,
            "cacheBytes=" + cacheBytes,
            "autoCompaction=" + autoCompaction,
            "leaderLeaseReads=" + leaderLeaseReads,
            "voters=" + voters,
            "patience=" + patience,
            "zone=" + zone,
            "neverVotes=" + neverVotes,
            "learnersMax=" + learnersMax,
            "neverFounds=" + neverFounds)
        + "]";
  }

  /** Collects options. Not safe for use by several threads at once. */
  public static final class Builder {
    private @Nullable String clusterName;
    private @Nullable String selfName;
    private @Nullable String selfAddress;
    private List<String> peers = List.of();
    private List<String> contacts = List.of();
    private List<String> founders = List.of();
    private boolean neverFounds;
    private @Nullable Path dataDirectory;
    private Optional<Discovery> discovery = Optional.empty();
    private Optional<String> bindHost = Optional.empty();
    private Optional<Integer> bindPort = Optional.empty();
    private Optional<TlsConfig> tls = Optional.empty();
    private boolean plaintextAllowed;
    private StoreLimits limits = StoreLimits.DEFAULT;
    private Duration requestTimeout = Duration.ofSeconds(5);
    private Duration electionTimeout = Duration.ofMillis(400);
    private long snapshotEntries = 100_000;
    private long snapshotLogBytes = 256L << 20;
    private long snapshotBytesPerSecond = 200L << 20;
    private long rocksDbMemoryBytes = 128L << 20;
    private long cacheBytes = Runtime.getRuntime().maxMemory() / CACHE_PARTS_OF_HEAP;
    private AutoCompaction autoCompaction = AutoCompaction.nearQuota();
    private boolean leaderLeaseReads;
    private OptionalInt voters = OptionalInt.empty();
    private Duration patience = Duration.ofMinutes(15);
    private String zone = "";
    private boolean neverVotes;
    private int learnersMax = 100;

    private Builder() {}

    /**
     * The name of the cluster. Required. It must be the same on all members, and clusters that can
     * reach each other must have different names. It is a letter, followed by up to 63 letters,
     * digits, hyphens and underscores.
     */
    public Builder clusterName(String name) {
      clusterName = Objects.requireNonNull(name, "name");
      return this;
    }

    /**
     * The name of this member, and the address at which the others reach it. Required, except with
     * {@link #discover}: there the default is what this machine is called, and its address with
     * {@link #bindPort} or 7400. Both must also be in the list of {@link #peers}, if there is one.
     * The name of a member can never change. Its address can: open the member at the new one, and
     * it tells the others.
     *
     * @param name a valid name for a {@link MemberId}
     * @param address {@code host:port}, where the host is a host name, an IPv4 address or an IPv6
     *     address in brackets, and the port is from 1 to 65,535
     */
    public Builder self(String name, String address) {
      return self(name).selfAddress(address);
    }

    /**
     * The name of this member alone, for {@link #discover}: its address is then that of the
     * machine.
     */
    public Builder self(String name) {
      selfName = Objects.requireNonNull(name, "name");
      return this;
    }

    /**
     * The address of this member alone, for {@link #discover}: it is then called like the machine.
     */
    public Builder selfAddress(String address) {
      selfAddress = Objects.requireNonNull(address, "address");
      return this;
    }

    /**
     * All founding members of the cluster, including this one, each as {@code name=host:port}. The
     * list must be the same on all of them, and no name or address may occur twice. Addresses are
     * compared as text, so {@code localhost} and {@code 127.0.0.1} count as different. Default:
     * this member alone.
     *
     * <p>The names only count when the cluster is founded. After that, the cluster itself stores
     * who its members are, including all changes by {@link io.replistore.api.cluster.Membership},
     * and the list need not be updated. Its addresses are still tried if a member is not where it
     * was: so members that have all moved find each other.
     *
     * <p>The exception is a cluster with fewer than three voters, such as an instance that has run
     * alone: it adds the listed peers when they start with this option and an empty directory.
     */
    public Builder peers(String... nameAndAddress) {
      peers = List.of(nameAndAddress);
      return this;
    }

    /**
     * Makes this member join an existing cluster, instead of founding one with {@link #peers}.
     * After it has been opened, it waits until it is added by a call of {@link
     * io.replistore.api.cluster.Membership#add} on a member of the cluster, and then gets its data
     * from the leader. The option need not be removed when this member is opened again.
     *
     * @param nameAndAddress one or more other members of the cluster, each as {@code
     *     name=host:port}
     */
    public Builder join(String... nameAndAddress) {
      contacts = List.of(nameAndAddress);
      return this;
    }

    /**
     * Asks {@code discovery} for addresses when members are not where they were. Without {@link
     * #peers}, this member joins an existing cluster, as with {@link #join}, and waits to be added.
     * Default: nobody is asked.
     */
    public Builder discover(Discovery discovery) {
      this.discovery = Optional.of(discovery);
      return this;
    }

    /**
     * Names the members that found the cluster, instead of {@link #peers} with their addresses,
     * which {@link #discover} finds. Must be the same on all members. All founders have to be there
     * once before anything is stored, so the cluster is never founded twice. All other members only
     * join.
     *
     * <p>Default: if the name of this member ends in a number and the number of {@link #voters} is
     * set, as many names with the numbers from 0 on. So of the pods {@code orders-0}, {@code
     * orders-1} and so on the first three found a cluster with {@code voters(3)}. If also the host
     * in the address of this member begins with its name, that of the others follows from it, and
     * nothing has to be discovered.
     */
    public Builder founders(String... names) {
      founders = List.of(names);
      return this;
    }

    /**
     * Forbids this member to found an empty cluster. Once the members run, set it on all of them:
     * then not even a loss of all disks at once leads to a new cluster under the old name, unless
     * you restore a backup. Default: it founds one with the others if all of them are new.
     */
    public Builder neverFounds() {
      neverFounds = true;
      return this;
    }

    /**
     * The directory in which this member keeps its data. Required. It is created if it does not
     * exist. It must not be used for anything else, and must not be copied to another member.
     *
     * <p>A member that has lost its directory may be opened again with an empty one. The others
     * bring it up to date, and then it votes again. Until that is over, they must be a majority
     * without it. <b>Never open it with an old copy</b>: it would have forgotten how it voted since
     * then. The store detects if a part of the directory is missing or older than the rest, but not
     * if all of it is old.
     */
    public Builder dataDirectory(Path directory) {
      dataDirectory = Objects.requireNonNull(directory, "directory");
      return this;
    }

    /**
     * The host name or address to listen on, if it differs from the one by which the others reach
     * this member. Default: the host in the address of this member.
     */
    public Builder bindHost(String host) {
      bindHost = Optional.of(host);
      return this;
    }

    /**
     * The port to listen on, if it differs from the one by which the others reach this member, as
     * with {@code docker run -p 17400:7400}. Default: the port in the address of this member.
     */
    public Builder bindPort(int port) {
      bindPort = Optional.of(port);
      return this;
    }

    /**
     * Encrypts all connections between members, and accepts only those from other members with a
     * certificate. Must be used on all members or on none. Default: no encryption.
     */
    public Builder tls(TlsConfig config) {
      tls = Optional.of(config);
      return this;
    }

    /**
     * Allows this member to listen on an address that is not a loopback address, although {@link
     * #tls} is not set. <b>Everybody who can reach this address can then read and change the
     * store</b>, because connections are neither encrypted nor authenticated. Use this only in a
     * network that nobody else can reach. Without this option and without {@link #tls}, {@link
     * #build} accepts only loopback addresses.
     */
    public Builder allowPlaintextOutsideLoopback() {
      plaintextAllowed = true;
      return this;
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
      requestTimeout = Objects.requireNonNull(timeout, "timeout");
      return this;
    }

    /**
     * How long a member waits for a message of its leader before it stands for election. The leader
     * sends a heartbeat five times in this period. From 50 ms to 1 minute; default 400 ms; should
     * be the same on all members.
     *
     * <p>While nobody leads, nothing can be changed. When a leader dies, that lasts for one to one
     * and a half election timeouts, so a larger one costs as much. If the JVM of the leader pauses
     * for longer than this, another leader is elected, so a smaller one costs needless changes of
     * leaders. The members measure how long their messages take, and wait up to eight times as long
     * while they are slow. Choose more, 1 to 2 s, on small machines and in containers with a
     * processor limit, and if members are in different regions or often pause for longer.
     */
    public Builder electionTimeout(Duration timeout) {
      electionTimeout = Objects.requireNonNull(timeout, "timeout");
      return this;
    }

    /**
     * The number of applied entries after which a snapshot is taken and older entries are removed
     * from the log. Positive; default 100,000. A member that needs entries which were already
     * removed gets the snapshot instead; meanwhile the leader removes no entry that the member will
     * need next.
     */
    public Builder snapshotEntries(long entries) {
      snapshotEntries = entries;
      return this;
    }

    /**
     * The size of applied entries, in bytes, after which a snapshot is taken, even if {@link
     * #snapshotEntries} is not reached. Positive; default 256 MiB. The log can take up to about
     * three times as much space on disk, and up to six times on a leader that is bringing another
     * member up to date. If that takes even longer, the member gets a newer snapshot and starts
     * again: set a larger value where there is much data and many writes.
     */
    public Builder snapshotLogBytes(long bytes) {
      snapshotLogBytes = bytes;
      return this;
    }

    /**
     * The highest speed at which a snapshot is sent to another member, in bytes per second, so that
     * enough of the network and the disks remains for writes. At least 1 MiB; default 200 MiB.
     */
    public Builder snapshotBytesPerSecond(long bytes) {
      snapshotBytesPerSecond = bytes;
      return this;
    }

    /**
     * The native memory that RocksDB may use for the data, in bytes: write buffers, and a cache of
     * blocks that were read. At least 16 MiB; default 128 MiB. The log uses up to about 50 MiB in
     * addition.
     */
    public Builder rocksDbMemoryBytes(long bytes) {
      rocksDbMemoryBytes = bytes;
      return this;
    }

    /**
     * The size of the cache on the heap, in bytes. It holds the newest versions of keys that are
     * read often. Not negative; by default a sixteenth of what the heap may grow to. Ranges that
     * are read again and again take up to as much in addition, and what changes need to know of
     * keys up to half as much.
     */
    public Builder cacheBytes(long bytes) {
      cacheBytes = bytes;
      return this;
    }

    /**
     * Which part of the history is kept by automatic compaction; should be the same on all members.
     * Default: {@link AutoCompaction#nearQuota()}.
     */
    public Builder autoCompaction(AutoCompaction rule) {
      autoCompaction = Objects.requireNonNull(rule, "rule");
      return this;
    }

    /**
     * Allows the leader to answer linearizable reads and to renew leases immediately, while it
     * holds a lease itself. Must be set on all members or on none, and with it the {@link
     * #electionTimeout} must be the same on all; close all of them before you change either. Off by
     * default. The leader gets a lease when a majority of the members has confirmed that it leads.
     * The lease lasts for three quarters of the election timeout, and reads renew it when half of
     * that has passed. Without a lease, and on all other members, a read first waits for such a
     * confirmation, as it does without this option.
     *
     * <p><b>What it relies on:</b> the clocks of the members must run at about the same speed.
     * While the clock of the leader counts three quarters of the election timeout, that of another
     * member must not count all of it. The time that clocks show does not matter, and neither do
     * pauses of a process and delays of messages. If this assumption is wrong, for example in
     * virtual machines that are migrated while they run, or on a machine that sleeps, a read may
     * miss the newest writes, and a lease may end a moment before its holder expects it. Without
     * this option that never happens.
     *
     * <p><b>What it costs:</b> a member that has confirmed a leader does not vote for another one
     * for an election timeout, and neither does a member that has just been opened. So an election
     * after the loss of a leader can take longer. When a leader hands over or is closed, it first
     * releases the others from this promise.
     */
    public Builder leaderLeaseReads() {
      leaderLeaseReads = true;
      return this;
    }

    /**
     * Has the cluster keep so many voters by itself: 1, 3, 5 or 7. It takes in instances that want
     * to {@link #join} as learners, gives them the vote of a member that is silent for longer than
     * its {@link #patience}, and forgets learners that are gone. Must be the same on all members;
     * while it is not, as during an update, nothing is changed. Default: members only change by
     * calls of {@link io.replistore.api.cluster.Membership}.
     */
    public Builder voters(int number) {
      voters = OptionalInt.of(number);
      return this;
    }

    /**
     * How long a member may be silent before the cluster replaces or forgets it. From 1 s to 30
     * days; default 15 minutes. It should be longer than any restart: a member that returns in time
     * keeps its place. Only counts with {@link #voters}, and must then be the same on all members.
     * The cluster also waits a fifteenth of it after every change.
     */
    public Builder patience(Duration duration) {
      patience = Objects.requireNonNull(duration, "duration");
      return this;
    }

    /**
     * Where this member runs, such as the name of a data centre or an availability zone. The
     * cluster spreads its {@link #voters} over as many zones as there are. Up to 64 printable ASCII
     * characters. Default: none.
     */
    public Builder zone(String name) {
      zone = Objects.requireNonNull(name, "name");
      return this;
    }

    /**
     * Keeps the cluster from making this member a voter by itself. For instances that come and go,
     * or keep no disk. Default: it may vote.
     */
    public Builder neverVotes() {
      neverVotes = true;
      return this;
    }

    /**
     * How many learners the cluster takes in by itself, with {@link #voters}. From 0 to 100, which
     * is the default. Others wait until there is room.
     */
    public Builder learnersMax(int number) {
      learnersMax = number;
      return this;
    }

    private MemberId nameOrDefault() {
      boolean isDefault = selfName == null && discovery.isPresent();
      return MemberId.of(ConfigChecks.require("self", isDefault ? LocalHost.name() : selfName));
    }

    private String addressOrDefault() {
      boolean isDefault = selfAddress == null && discovery.isPresent();
      String address =
          ConfigChecks.require(
              "selfAddress", isDefault ? LocalHost.reachedAt(bindPort.orElse(PORT)) : selfAddress);
      Addresses.check("self", address);
      return address;
    }

    /**
     * Checks all options and makes them immutable.
     *
     * @throws InvalidConfigException if a required option is missing, or an option has an invalid
     *     value
     */
    public RaftStoreConfig build() {
      ConfigChecks.requireName("clusterName", clusterName);
      ConfigChecks.require("dataDirectory", dataDirectory);
      MemberId self = nameOrDefault();
      String address = addressOrDefault();
      Founders known =
          new Founders(peers, contacts, founders, voters, discovery.isPresent(), neverVotes);
      RaftStoreConfig config =
          new RaftStoreConfig(this, self, address, known.originOf(self, address));
      ConfigChecks.requireRanges(config);
      if (!plaintextAllowed && tls.isEmpty()) {
        Addresses.requireLoopback("bindHost", config.bindHost());
      }
      return config;
    }
  }
}
