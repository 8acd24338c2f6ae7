package io.replistore.core.internal.common.settings;

import static io.replistore.core.internal.common.settings.Format.DURATION;
import static io.replistore.core.internal.common.settings.Format.FLAG;
import static io.replistore.core.internal.common.settings.Format.INT;
import static io.replistore.core.internal.common.settings.Format.LIST;
import static io.replistore.core.internal.common.settings.Format.LONG;
import static io.replistore.core.internal.common.settings.Format.PATH;
import static io.replistore.core.internal.common.settings.Format.SIZE;
import static io.replistore.core.internal.common.settings.Format.SPRING;
import static io.replistore.core.internal.common.settings.Format.TEXT;
import static io.replistore.core.internal.common.settings.Option.ofStarter;
import static io.replistore.core.internal.common.settings.Option.option;
import static io.replistore.core.internal.common.settings.StoreKind.CLIENT;
import static io.replistore.core.internal.common.settings.StoreKind.MEMORY;
import static io.replistore.core.internal.common.settings.StoreKind.RAFT;

import io.replistore.api.internal.Names;
import io.replistore.api.maintenance.AutoCompaction;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Which builder method each property sets, and in which modes. */
public final class Options {
  static final String PREFIX = "replistore.";
  public static final String PASSWORD = PREFIX + "client.password";

  /** The lists of {@code name=host:port}, which may also be written as maps. */
  public static final Set<String> MEMBER_LISTS = Set.of(PREFIX + "peers", PREFIX + "join");

  /** The option in the error about an invalid name, wherever that was given. */
  static final String MEMBER_NAME = "member name";

  /** If several properties may have caused an error, the earlier row is reported. */
  public static final List<Option> TABLE =
      List.of(
          // Members
          option("cluster", "clusterName", TEXT, RAFT),
          option("member", "self", TEXT, RAFT).reportedAs(MEMBER_NAME),
          option("bind-host", "bindHost", TEXT, RAFT),
          option("bind-port", "bindPort", INT, RAFT),
          option("address", "selfAddress", TEXT, RAFT).reportedAs("self", "bindHost"),
          option("peers", "peers", LIST, RAFT).reportedAs("peers", "self", "bindHost", MEMBER_NAME),
          option("join", "join", LIST, RAFT).reportedAs("join", MEMBER_NAME),
          option("discover", "discover", TEXT, RAFT).indirect().reportedAs("discover", "bindHost"),
          option("initial-members", "initialMembers", LIST, RAFT)
              .reportedAs("initialMembers", MEMBER_NAME),
          option("voters", "voters", INT, RAFT),
          option("data-directory", "dataDirectory", PATH, RAFT),
          option("force-new-cluster", "forceNewCluster", TEXT, RAFT),
          option("election-timeout", "electionTimeout", DURATION, RAFT),
          option("corruption-check-interval", "corruptionCheckInterval", DURATION, RAFT),
          option("self-repair", "selfRepair", FLAG, RAFT),
          option("restore-from", "restoreFrom", PATH, RAFT).indirect(),
          option("finalize-upgrade-after", "finalizeUpgradeAfter", TEXT, RAFT)
              .converted((text, limits) ->
                  ValueFormats.durationOrNever(PREFIX + "finalize-upgrade-after", (String) text)),
          option("plaintext-allowed", "allowPlaintextOutsideLoopback", FLAG, RAFT),
          option("tls.certificate", "tls", PATH, RAFT).indirect(),
          option("tls.private-key", "tls", PATH, RAFT).indirect(),
          option("tls.trusted-ca", "tls", PATH, RAFT).indirect(),
          option("tls.bundle", "tls", SPRING, RAFT).reportedAs(),
          option("zone", "zone", TEXT, RAFT),
          option("never-votes", "neverVotes", FLAG, RAFT),
          option("never-bootstraps", "neverBootstraps", FLAG, RAFT),
          option("autopilot-grace-period", "autopilotGracePeriod", DURATION, RAFT),
          option("catch-up-timeout", "catchUpTimeout", DURATION, RAFT),
          option("learners-max", "learnersMax", INT, RAFT),
          option("also-bind", "alsoBind", LIST, RAFT).indirect().reportedAs("bindHost", "bindPort"),
          option("leader-lease-reads", "leaderLeaseReads", FLAG, RAFT),
          option("snapshot-entries", "snapshotEntries", LONG, RAFT),
          option("snapshot-log-bytes", "snapshotLogBytes", SIZE, RAFT),
          option("reserves-for-long-keys", "reservesForLongKeys", FLAG, RAFT),
          option("revokes-predecessor-sessions", "revokesPredecessorSessions", FLAG, RAFT),
          option("snapshot-bytes-per-second", "snapshotBytesPerSecond", SIZE, RAFT),
          option("rocks-db-memory-bytes", "rocksDbMemoryBytes", SIZE, RAFT),
          option("cache-bytes", "cacheBytes", SIZE, RAFT),

          // Clients
          option("member", "name", TEXT, CLIENT).reportedAs(MEMBER_NAME),
          option("client.endpoints", "endpoints", LIST, CLIENT),
          option("client.plaintext-allowed", "allowPlaintextOutsideLoopback", FLAG, CLIENT),
          option("client.user", "user", TEXT, CLIENT).indirect(),
          option("client.password", "user", TEXT, CLIENT).indirect(),
          option("client.tls.certificate", "tls", PATH, CLIENT).indirect(),
          option("client.tls.private-key", "tls", PATH, CLIENT).indirect(),
          option("client.tls.trusted-ca", "tls", PATH, CLIENT).indirect(),
          option("client.tls.bundle", "tls", SPRING, CLIENT).reportedAs(),

          // Several kinds of stores
          option("request-timeout", "requestTimeout", DURATION, RAFT, CLIENT),
          option("session-ttl", "sessionTtl", DURATION, RAFT, CLIENT, MEMORY),
          option("session-safety-margin", "sessionSafetyMargin", DURATION, RAFT, CLIENT, MEMORY),
          option("memory-bytes", "memoryBytes", SIZE, RAFT, CLIENT, MEMORY),
          option("quota", "limits", SIZE, RAFT, CLIENT, MEMORY)
              .converted((bytes, limits) -> limits.toBuilder().quotaBytes((Long) bytes).build()),
          option("history", "autoCompaction", DURATION, RAFT, MEMORY)
              .converted((time, limits) ->
                  time.equals(Duration.ZERO)
                      ? AutoCompaction.off()
                      : AutoCompaction.keepFor((Duration) time)),

          // The starter itself
          ofStarter("cluster", CLIENT, MEMORY),
          ofStarter("enabled", RAFT, CLIENT, MEMORY),
          ofStarter("mode", RAFT, CLIENT, MEMORY),
          ofStarter("elections", RAFT, CLIENT, MEMORY),
          ofStarter("job-clock", RAFT, CLIENT, MEMORY),
          ofStarter("worker-start", RAFT, CLIENT, MEMORY),
          ofStarter("registration", RAFT, CLIENT, MEMORY),
          ofStarter("config", RAFT, CLIENT, MEMORY),
          ofStarter("backup", RAFT, MEMORY),
          ofStarter("gateway", RAFT, MEMORY),
          ofStarter("gateway.listen", RAFT, MEMORY).reportedAs("listen"));

  private Options() {}

  /** The properties and sections that reach the builder of {@code mode}. */
  public static String[] ofBuilder(StoreKind mode) {
    return of(mode)
        .filter(option -> !option.setter().isEmpty())
        .map(Option::property)
        .toArray(String[]::new);
  }

  public static Stream<Option> of(StoreKind mode) {
    return TABLE.stream().filter(option -> option.modes().contains(mode));
  }

  public static boolean applies(String property, StoreKind mode) {
    return of(mode).anyMatch(option -> option.covers(property));
  }

  /** Whether {@code name}, in any spelling, is a property of that format. */
  static boolean has(String name, Format format) {
    String letters = Names.letters(name);
    return Stream.concat(
            TABLE.stream().filter(option -> option.format() == format).map(Option::property),
            ServiceProperties.FORMATS.keySet().stream()
                .filter(one -> ServiceProperties.FORMATS.get(one) == format))
        .anyMatch(property -> Names.letters(property).equals(letters));
  }

  /** Whether {@code name}, in any spelling, starts with the property or section of a row. */
  static boolean isInTable(String name) {
    String letters = Names.letters(name);
    return !name.contains(",")
        && TABLE.stream().anyMatch(row -> letters.startsWith(Names.letters(row.property())));
  }

  /** The properties that may have caused an error about the library's option {@code name}. */
  static Stream<String> origins(String name, StoreKind mode) {
    return of(mode).filter(option -> option.errorNames().contains(name)).map(Option::property);
  }
}
