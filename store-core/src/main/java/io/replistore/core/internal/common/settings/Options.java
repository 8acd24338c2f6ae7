package io.replistore.core.internal.common.settings;

import static io.replistore.core.internal.common.settings.Format.FLAG;
import static io.replistore.core.internal.common.settings.Format.INT;
import static io.replistore.core.internal.common.settings.Format.LONG;
import static io.replistore.core.internal.common.settings.Format.PERIOD;
import static io.replistore.core.internal.common.settings.Format.SIZE;
import static io.replistore.core.internal.common.settings.Format.TEXT;
import static io.replistore.core.internal.common.settings.Format.TIMEOUT;
import static io.replistore.core.internal.common.settings.StoreKind.CLIENT;
import static io.replistore.core.internal.common.settings.StoreKind.MEMORY;
import static io.replistore.core.internal.common.settings.StoreKind.RAFT;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.internal.Timeouts;
import io.replistore.api.maintenance.AutoCompaction;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of a store that are a single value. A builder sets and reads each in one line; the
 * range is checked when it builds.
 */
public final class Options {
  private static final Declarations ALL = new Declarations(RAFT);

  // Bootstrap and membership
  public static final Option<Boolean> NEVER_BOOTSTRAPS =
      ALL.flag("never-bootstraps")
          .means(
              "Whether this instance never bootstraps an empty cluster. Set it once the cluster runs.");
  public static final Option<String> FORCE_NEW_CLUSTER =
      ALL.add("force-new-cluster", TEXT)
          .means(
              "Recovers from the permanent loss of a majority, with the value that the surviving member reports. Writes that only the lost members had are gone. Safe to leave set.");
  public static final Option<Integer> VOTERS =
      ALL.add("voters", INT)
          .requiring(Set.of(1, 3, 5, 7)::contains, "must be 1, 3, 5 or 7")
          .means(
              "Number of voters: 1, 3, 5 or 7. Other instances are learners, and replace a lost voter. By default the membership changes only through explicit calls.");
  public static final Option<Duration> AUTOPILOT_GRACE_PERIOD =
      ALL.add("autopilot-grace-period", PERIOD)
          .byDefault(ofMinutes(15))
          .between(ofSeconds(1), ofDays(30))
          .means("How long a member may be unreachable before it is replaced or removed.");
  public static final Option<String> ZONE =
      ALL.add("zone", TEXT)
          .byDefault("")
          .requiring(
              zone -> zone.matches("[\\x20-\\x7e]{0,64}"),
              "must be at most 64 printable ASCII characters")
          .means("Failure domain of this instance. The voters are spread over the zones.");
  public static final Option<Boolean> NEVER_VOTES =
      ALL.flag("never-votes").means("Whether this instance is never promoted to a voter.");
  public static final Option<Integer> LEARNERS_MAX =
      ALL.add("learners-max", INT)
          .byDefault(100)
          .atLeast(0)
          .atMost(100)
          .means("Maximum number of learners that the autopilot adds.");

  // Timeouts and reads
  public static final Option<Duration> REQUEST_TIMEOUT =
      ALL.add("request-timeout", TIMEOUT)
          .byDefault(Timeouts.REQUEST_DEFAULT)
          .between(ofMillis(1), ofDays(1))
          .on(RAFT, CLIENT)
          .means("Timeout for requests to the store.");
  public static final Option<Duration> CATCH_UP_TIMEOUT =
      ALL.add("catch-up-timeout", TIMEOUT)
          .byDefault(ofSeconds(10))
          .between(Duration.ZERO, ofDays(1))
          .means("How long the start waits for this member to catch up with a running cluster.");
  public static final Option<Duration> SESSION_TTL =
      ALL.add("session-ttl", TIMEOUT)
          .byDefault(SessionOptions.DEFAULT.ttl())
          .on(RAFT, CLIENT, MEMORY)
          .means(
              "How long the leaderships, partitions, locks and registration of a crashed or partitioned instance last.");
  public static final Option<Duration> SESSION_SAFETY_MARGIN =
      ALL.add("session-safety-margin", TIMEOUT)
          .on(RAFT, CLIENT, MEMORY)
          .means(
              "How long before another instance can take over a partitioned instance gives up its leaderships, partitions and locks. At most half of the session TTL; by default a fifth.");
  public static final Option<Boolean> REVOKES_PREDECESSOR_SESSIONS =
      ALL.flag("revokes-predecessor-sessions")
          .means(
              "Whether a member that restarts after a crash on the same machine revokes the sessions of the previous process.");
  public static final Option<Duration> ELECTION_TIMEOUT =
      ALL.add("election-timeout", TIMEOUT)
          .byDefault(ofMillis(400))
          .between(ofMillis(50), ofMinutes(1))
          .means("Time without a heartbeat from the leader before an election starts.");
  public static final Option<Boolean> LEADER_LEASE_READS =
      ALL.flag("leader-lease-reads")
          .means(
              "Whether the leader serves reads under a lease, which assumes bounded clock drift. The same for all instances.");

  // Storage and memory
  public static final Option<Long> QUOTA =
      ALL.add("quota", SIZE)
          .byDefault(StoreLimits.DEFAULT.quotaBytes())
          .on(RAFT, CLIENT, MEMORY)
          .means("How much data the store may hold, history included.");
  public static final Option<AutoCompaction> HISTORY =
      ALL.add("history", new Format<>(Duration.class, ValueFormats::history))
          .setBy("autoCompaction")
          .byDefault(AutoCompaction.nearQuota())
          .on(RAFT, MEMORY)
          .means(
              "How long old revisions are retained, even if they fill the quota. Zero retains them forever. By default one hour, or less when the store gets close to its quota.");
  public static final Option<Long> SNAPSHOT_ENTRIES =
      ALL.add("snapshot-entries", LONG)
          .byDefault(100_000L)
          .atLeast(1L)
          .means("Number of applied entries after which a snapshot is taken.");
  public static final Option<Long> SNAPSHOT_LOG_BYTES =
      ALL.add("snapshot-log-bytes", SIZE)
          .byDefault(256L << 20)
          .atLeast(1L)
          .means("Size of applied entries after which a snapshot is taken.");
  public static final Option<Long> SNAPSHOT_BYTES_PER_SECOND =
      ALL.add("snapshot-bytes-per-second", SIZE)
          .byDefault(200L << 20)
          .atLeast(1L << 20)
          .means("Rate limit for sending a snapshot.");
  public static final Option<Boolean> RESERVES_FOR_LONG_KEYS =
      ALL.flag("reserves-for-long-keys")
          .means(
              "Whether puts are rejected before the keys become too large to be deleted on this instance's volume.");
  public static final Option<Duration> CORRUPTION_CHECK_INTERVAL =
      ALL.add(
              "corruption-check-interval",
              new Format<>(Duration.class, ValueFormats::checkInterval))
          .byDefault(ofHours(1))
          .zeroOrBetween(ofMillis(100), ofDays(30))
          .means("How often the instances compare hashes of their data. Zero turns the check off.");
  public static final Option<Duration> FINALIZE_UPGRADE_AFTER =
      ALL.add("finalize-upgrade-after", new Format<>(String.class, ValueFormats::durationOrNever))
          .byDefault(ofDays(7))
          .requiring(time -> !time.isNegative(), "must not be negative")
          .means(
              "How long all instances must run a new release before it can no longer be rolled back: a duration, or never.");
  public static final Option<Boolean> SELF_REPAIR =
      ALL.add("self-repair", FLAG)
          .byDefault(true)
          .means("Whether an instance with damaged data replaces it with a copy from the others.");
  public static final Option<Long> MEMORY_BYTES =
      ALL.add("memory-bytes", SIZE)
          .on(RAFT, CLIENT, MEMORY)
          .means(
              "Memory budget of the store and its gateway, on the heap and native. By default derived from the heap and the container's limit.");
  public static final Option<Long> ROCKS_DB_MEMORY_BYTES =
      ALL.add("rocks-db-memory-bytes", SIZE)
          .atLeast(16L << 20)
          .means("Native memory for RocksDB. By default a share of the memory budget.");
  public static final Option<Long> CACHE_BYTES =
      ALL.add("cache-bytes", SIZE)
          .atLeast(0L)
          .means("Size of the cache on the heap. By default a share of the memory budget.");

  private Options() {}

  /** The options in this class that {@code kind} has. */
  public static Stream<Option<?>> scalars(StoreKind kind) {
    return ALL.stream().filter(option -> option.appliesTo(kind));
  }

  /** The options that reach the builder of {@code kind}. */
  public static Stream<Option<?>> ofBuilder(StoreKind kind) {
    return ofBuilders().filter(option -> option.appliesTo(kind));
  }

  static Stream<Option<?>> ofBuilders() {
    return Stream.concat(ConnectionOptions.ALL.stream(), ALL.stream());
  }

  /** Every {@code replistore.*} property. */
  public static Stream<Option<?>> all() {
    return Stream.of(ConnectionOptions.ALL, ALL, ServiceOptions.ALL, StarterOptions.ALL)
        .flatMap(Declarations::stream);
  }

  /** The option with this property, in any spelling. */
  static Optional<Option<?>> named(String name) {
    return all().filter(option -> option.isNamed(name)).findFirst();
  }
}
