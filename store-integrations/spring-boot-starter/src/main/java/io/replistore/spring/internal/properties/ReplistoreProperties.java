package io.replistore.spring.internal.properties;

import io.replistore.api.config.ConfigOptions;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties of the starter.
 *
 * @param enabled Whether to open a store. Without one, methods with OnLeader or OnPartitions do not
 *     run.
 * @param mode Where the store keeps its data: "raft" replicates it, "client" connects to other
 *     servers, "memory" is for tests and development.
 * @param cluster Name of the cluster, the same for all instances. By default the name of the
 *     application.
 * @param member Name of this instance in the cluster. It must stay the same for its directory. With
 *     discover, by default the host name. For a client, by default the host name with a random
 *     suffix.
 * @param address Advertised address of this member, as host:port. By default its entry in peers;
 *     with discover, the address of this host.
 * @param peers All initial members including this one, each as name=host:port, or a map of names to
 *     addresses. By default this instance alone.
 * @param join Members of an existing cluster that this instance joins, each as name=host:port.
 *     Instead of peers.
 * @param discover DNS name that resolves to all instances, with the store's port, as host:port.
 *     Without peers, this instance joins the cluster that it discovers.
 * @param voters Number of voters: 1, 3, 5 or 7. Other instances are learners, and replace a lost
 *     voter. By default the membership changes only through explicit calls.
 * @param initialMembers Names of the instances that bootstrap the cluster when discover is used. By
 *     default the names that end in 0, 1 and so on, one for each voter.
 * @param forceNewCluster Recovers from the permanent loss of a majority, with the value that the
 *     surviving member reports. Writes that only the lost members had are gone. Safe to leave set.
 * @param restoreFrom Existing directory with scheduled backups. A cluster that would be
 *     bootstrapped empty starts from the newest one instead.
 * @param dataDirectory Directory for the data of this instance.
 * @param bindHost Host name or address to listen on, if it differs from the advertised one.
 * @param bindPort Port to listen on, if it differs from the advertised one.
 * @param plaintextAllowed Whether to listen beyond loopback without TLS. Anyone who reaches the
 *     port can then read and write all data.
 * @param requestTimeout Timeout for requests to the store.
 * @param sessionTtl How long the leaderships, partitions, locks and registration of a crashed or
 *     partitioned instance last.
 * @param sessionSafetyMargin How long before another instance can take over a partitioned instance
 *     gives up its leaderships, partitions and locks. At most half of the session TTL; by default a
 *     fifth.
 * @param electionTimeout Time without a heartbeat from the leader before an election starts.
 * @param corruptionCheckInterval How often the instances compare hashes of their data. Zero turns
 *     the check off.
 * @param finalizeUpgradeAfter How long all instances must run a new release before it can no longer
 *     be rolled back: a duration, or "never".
 * @param selfRepair Whether an instance with damaged data replaces it with a copy from the others.
 * @param history How long old revisions are retained, even if they fill the quota. Zero retains
 *     them forever. By default one hour, or less when the store gets close to its quota.
 * @param quota How much data the store may hold, history included.
 * @param memoryBytes Memory budget of the store and its gateway, on the heap and native. By default
 *     derived from the heap and the container's limit.
 * @param zone Failure domain of this instance. The voters are spread over the zones.
 * @param neverVotes Whether this instance is never promoted to a voter.
 * @param neverBootstraps Whether this instance never bootstraps an empty cluster. Set it once the
 *     cluster runs.
 * @param autopilotGracePeriod How long a member may be unreachable before it is replaced or
 *     removed.
 * @param catchUpTimeout How long the start waits for this member to catch up with a running
 *     cluster.
 * @param learnersMax Maximum number of learners that the autopilot adds.
 * @param alsoBind Further addresses to listen on, each as host:port.
 * @param leaderLeaseReads Whether the leader serves reads under a lease, which assumes bounded
 *     clock drift. The same for all instances.
 * @param snapshotEntries Number of applied entries after which a snapshot is taken.
 * @param snapshotLogBytes Size of applied entries after which a snapshot is taken.
 * @param revokesPredecessorSessions Whether a member that restarts after a crash on the same
 *     machine revokes the sessions of the previous process.
 * @param reservesForLongKeys Whether puts are rejected before the keys become too large to be
 *     deleted on this instance's volume.
 * @param snapshotBytesPerSecond Rate limit for sending a snapshot.
 * @param rocksDbMemoryBytes Native memory for RocksDB. By default a share of the memory budget.
 * @param cacheBytes Size of the cache on the heap. By default a share of the memory budget.
 * @param elections Elections that this instance joins, besides those of methods with OnLeader.
 * @param jobClock The clock of scheduled jobs. With "manual", a test runs them by advancing the
 *     ManualTicker of its in-memory store.
 * @param workerStart When the workers and jobs that are beans start: with the application
 *     "context", "immediate" when their bean is created, or "never", for tests.
 * @param gateway The etcd API and the web console, if store-gateway is on the class path.
 * @param client The servers that this instance connects to in client mode.
 * @param tls Encryption between the members.
 * @param registration Registration of this instance as a service.
 * @param backup Scheduled backups.
 * @param config Application configuration that is read from the store.
 */
@ConfigurationProperties("replistore")
public record ReplistoreProperties(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("raft") Mode mode,
    @Nullable String cluster,
    @Nullable String member,
    @Nullable String address,
    @DefaultValue List<String> peers,
    @DefaultValue List<String> join,
    @Nullable String discover,
    @Nullable Integer voters,
    @DefaultValue List<String> initialMembers,
    @Nullable String forceNewCluster,
    @Nullable Path restoreFrom,
    @Nullable Path dataDirectory,
    @Nullable String bindHost,
    @Nullable Integer bindPort,
    @DefaultValue("false") boolean plaintextAllowed,
    @DefaultValue("5s") Duration requestTimeout,
    @DefaultValue("15s") Duration sessionTtl,
    @Nullable Duration sessionSafetyMargin,
    @DefaultValue("400ms") Duration electionTimeout,
    @DefaultValue("1h") Duration corruptionCheckInterval,
    @DefaultValue("7d") String finalizeUpgradeAfter,
    @DefaultValue("true") boolean selfRepair,
    @Nullable Duration history,
    @DefaultValue("2GB") DataSize quota,
    @Nullable DataSize memoryBytes,
    @Nullable String zone,
    @DefaultValue("false") boolean neverVotes,
    @DefaultValue("false") boolean neverBootstraps,
    @Nullable Duration autopilotGracePeriod,
    @Nullable Duration catchUpTimeout,
    @Nullable Integer learnersMax,
    @DefaultValue List<String> alsoBind,
    @DefaultValue("false") boolean leaderLeaseReads,
    @Nullable Long snapshotEntries,
    @Nullable DataSize snapshotLogBytes,
    @DefaultValue("false") boolean revokesPredecessorSessions,
    @DefaultValue("false") boolean reservesForLongKeys,
    @Nullable DataSize snapshotBytesPerSecond,
    @Nullable DataSize rocksDbMemoryBytes,
    @Nullable DataSize cacheBytes,
    @DefaultValue List<String> elections,
    @DefaultValue("system") JobClock jobClock,
    @DefaultValue("context") WorkerStart workerStart,
    @DefaultValue Gateway gateway,
    @DefaultValue Client client,
    @DefaultValue Tls tls,
    @DefaultValue Registration registration,
    @DefaultValue Backup backup,
    @DefaultValue Config config) {

  /** The clock by which scheduled jobs fall due. */
  public enum JobClock {
    SYSTEM,
    MANUAL
  }

  /** When the workers and jobs that are beans start. */
  public enum WorkerStart {
    CONTEXT,
    IMMEDIATE,
    NEVER
  }

  public String clusterOr(String applicationName) {
    return cluster == null ? applicationName : cluster;
  }

  /** The storage mode. */
  public enum Mode {
    /** Replicated, and on disk. */
    RAFT,
    /** In this process's memory only; lost when it exits. */
    MEMORY,
    /** On other servers; this instance is no member. */
    CLIENT
  }

  /**
   * The connection of a client.
   *
   * @param endpoints Servers of one cluster, each as host:port or as a URL: gateways, store-server
   *     or etcd.
   * @param user User to log in as. Without one, the certificate is the identity.
   * @param password Password of the user.
   * @param plaintextAllowed Whether to connect beyond loopback without TLS, which exposes the data
   *     and the password.
   * @param tls The trusted CAs, and optionally the certificate of this client.
   */
  public record Client(
      @DefaultValue List<String> endpoints,
      @Nullable String user,
      @Nullable String password,
      @DefaultValue("false") boolean plaintextAllowed,
      @DefaultValue Tls tls) {
    /** Without the password, and without the endpoints, where a URL may contain one. */
    @Override
    public String toString() {
      return "Client[user=" + user + ", tls=" + tls + "]";
    }
  }

  /**
   * The port for etcd clients.
   *
   * @param enabled Whether to serve the etcd API. By default only if listen or one of the console
   *     properties is set.
   * @param listen Address to listen on, as host:port.
   * @param console Whether to serve the web console at /console/.
   * @param consoleOperations Whether to serve the console with its operations, such as releasing a
   *     lock.
   * @param consoleConfigChanges Whether to serve the console, and let it change and revert
   *     configurations, and erase their histories.
   * @param clientUrls URLs that are advertised to clients. By default the listen address.
   * @param plaintextAllowed Whether to listen beyond loopback without TLS. Anyone who reaches the
   *     port can then read and write all data.
   * @param tls Mutual TLS for clients.
   */
  public record Gateway(
      @Nullable Boolean enabled,
      @DefaultValue("127.0.0.1:2379") String listen,
      @DefaultValue("false") boolean console,
      @DefaultValue("false") boolean consoleOperations,
      @DefaultValue("false") boolean consoleConfigChanges,
      @DefaultValue List<String> clientUrls,
      @DefaultValue("false") boolean plaintextAllowed,
      @DefaultValue Tls tls) {}

  /**
   * Files in PEM format, or an SSL bundle. Both may be renewed while the store runs.
   *
   * @param certificate Certificate of this instance, followed by any intermediate certificates.
   * @param privateKey Its private key.
   * @param trustedCa Certificates of the trusted CAs.
   * @param bundle Name of an SSL bundle, instead of the files.
   */
  public record Tls(
      @Nullable Path certificate,
      @Nullable Path privateKey,
      @Nullable Path trustedCa,
      @Nullable String bundle) {
    public boolean hasFiles() {
      return certificate != null || privateKey != null || trustedCa != null;
    }
  }

  /**
   * Service registration of this instance.
   *
   * @param service Name of the service that this instance offers. It is not registered without one.
   * @param address Advertised address of the service. By default the store's advertised host and
   *     the web server's port.
   */
  public record Registration(@Nullable String service, @Nullable String address) {}

  /**
   * Scheduled backups, taken by the leader.
   *
   * @param directory Directory for backups, preferably shared by all instances. Without it, no
   *     backups are taken.
   * @param every Interval between backups.
   */
  public record Backup(@Nullable Path directory, @DefaultValue("1h") Duration every) {}

  /**
   * Application configuration that is read from the store.
   *
   * @param prefix Prefix of the keys that become Spring properties, such as /config/application/.
   *     Without it, the store is not a property source.
   * @param failFast Whether the start fails if a stored configuration is invalid and no earlier
   *     valid one is known, or if a client cannot read it.
   * @param historyVersions Number of versions that the history of each configuration keeps, from 0
   *     to 100.
   */
  public record Config(
      @Nullable String prefix,
      @DefaultValue("true") boolean failFast,
      @DefaultValue("20") int historyVersions) {
    /** The options of the starter's views. */
    public ConfigOptions options() {
      try {
        return ConfigOptions.DEFAULT.historyVersions(historyVersions);
      } catch (InvalidArgumentException e) {
        throw new InvalidConfigException(
            "replistore.config.history-versions",
            Integer.toString(historyVersions),
            "must be from 0 to 100");
      }
    }
  }
}
