package io.replistore.spring.internal.properties;

import static io.replistore.spring.internal.properties.Option.ofStarter;
import static io.replistore.spring.internal.properties.Option.option;
import static io.replistore.spring.internal.properties.ReplistoreProperties.Mode.CLIENT;
import static io.replistore.spring.internal.properties.ReplistoreProperties.Mode.MEMORY;
import static io.replistore.spring.internal.properties.ReplistoreProperties.Mode.RAFT;

import io.replistore.spring.internal.properties.ReplistoreProperties.Mode;
import java.util.List;
import java.util.stream.Stream;

/** Which builder method each property sets, and in which modes. */
public final class Options {
  /** The option in the error about an invalid name, wherever that was given. */
  static final String MEMBER_NAME = "member name";

  /** If several properties may have caused an error, the earlier row is reported. */
  static final List<Option> TABLE =
      List.of(
          // Members
          option("cluster", "clusterName", RAFT),
          option("member", "self", RAFT).from(p -> p.member()).reportedAs(MEMBER_NAME),
          option("bind-host", "bindHost", RAFT).from(p -> p.bindHost()),
          option("bind-port", "bindPort", RAFT).from(p -> p.bindPort()),
          option("address", "selfAddress", RAFT).reportedAs("self", "bindHost"),
          option("peers", "peers", RAFT)
              .from(p -> p.peers())
              .reportedAs("peers", "self", "bindHost", MEMBER_NAME),
          option("join", "join", RAFT).from(p -> p.join()).reportedAs("join", MEMBER_NAME),
          option("discover", "discover", RAFT).reportedAs("discover", "bindHost"),
          option("initial-members", "initialMembers", RAFT)
              .from(p -> p.initialMembers())
              .reportedAs("initialMembers", MEMBER_NAME),
          option("voters", "voters", RAFT).from(p -> p.voters()),
          option("data-directory", "dataDirectory", RAFT).from(p -> p.dataDirectory()),
          option("force-new-cluster", "forceNewCluster", RAFT).from(p -> p.forceNewCluster()),
          option("election-timeout", "electionTimeout", RAFT).from(p -> p.electionTimeout()),
          option("corruption-check-interval", "corruptionCheckInterval", RAFT)
              .from(p -> p.corruptionCheckInterval()),
          option("self-repair", "selfRepair", RAFT).from(p -> p.selfRepair()),
          option("restore-from", "restoreFrom", RAFT).from(p -> p.restoreFolder()),
          option("finalize-upgrade-after", "finalizeUpgradeAfter", RAFT)
              .from(p -> p.rollbackWindow()),
          option("plaintext-allowed", "allowPlaintextOutsideLoopback", RAFT)
              .from(p -> p.plaintextAllowed()),
          option("tls", "tls", RAFT),
          option("zone", "zone", RAFT).from(p -> p.zone()).lenient(),
          option("never-votes", "neverVotes", RAFT).from(p -> p.neverVotes()).lenient(),
          option("never-bootstraps", "neverBootstraps", RAFT)
              .from(p -> p.neverBootstraps())
              .lenient(),
          option("autopilot-grace-period", "autopilotGracePeriod", RAFT)
              .from(p -> p.autopilotGracePeriod())
              .lenient(),
          option("learners-max", "learnersMax", RAFT).from(p -> p.learnersMax()).lenient(),
          option("also-bind", "alsoBind", RAFT).reportedAs("bindHost", "bindPort").lenient(),
          option("leader-lease-reads", "leaderLeaseReads", RAFT)
              .from(p -> p.leaderLeaseReads())
              .lenient(),
          option("snapshot-entries", "snapshotEntries", RAFT)
              .from(p -> p.snapshotEntries())
              .lenient(),
          option("snapshot-log-bytes", "snapshotLogBytes", RAFT)
              .from(p -> p.snapshotLogBytes())
              .lenient(),
          option("snapshot-bytes-per-second", "snapshotBytesPerSecond", RAFT)
              .from(p -> p.snapshotBytesPerSecond())
              .lenient(),
          option("rocks-db-memory-bytes", "rocksDbMemoryBytes", RAFT)
              .from(p -> p.rocksDbMemoryBytes())
              .lenient(),
          option("cache-bytes", "cacheBytes", RAFT).from(p -> p.cacheBytes()).lenient(),

          // Clients
          option("member", "name", CLIENT).from(p -> p.member()).reportedAs(MEMBER_NAME),
          option("client.endpoints", "endpoints", CLIENT).from(p -> p.client().endpoints()),
          option("client.plaintext-allowed", "allowPlaintextOutsideLoopback", CLIENT)
              .from(p -> p.client().plaintextAllowed()),
          option("client.user", "user", CLIENT),
          option("client.password", "user", CLIENT),
          option("client.tls", "tls", CLIENT),

          // Several kinds of stores
          option("request-timeout", "requestTimeout", RAFT, CLIENT).from(p -> p.requestTimeout()),
          option("session-ttl", "sessionTtl", RAFT, CLIENT, MEMORY).from(p -> p.sessionTtl()),
          option("session-safety-margin", "sessionSafetyMargin", RAFT, CLIENT, MEMORY)
              .from(p -> p.sessionSafetyMargin()),
          option("memory-bytes", "memoryBytes", RAFT, CLIENT, MEMORY).from(p -> p.memoryBytes()),
          option("quota", "limits", RAFT, CLIENT, MEMORY).from(p -> p.limits()),
          option("history", "autoCompaction", RAFT, MEMORY).from(p -> p.compaction()),

          // The starter itself
          ofStarter("cluster", CLIENT, MEMORY),
          ofStarter("enabled", RAFT, CLIENT, MEMORY),
          ofStarter("mode", RAFT, CLIENT, MEMORY),
          ofStarter("elections", RAFT, CLIENT, MEMORY),
          ofStarter("job-clock", RAFT, CLIENT, MEMORY),
          ofStarter("registration", RAFT, CLIENT, MEMORY),
          ofStarter("config", RAFT, CLIENT, MEMORY),
          ofStarter("backup", RAFT, MEMORY),
          ofStarter("gateway", RAFT, MEMORY),
          ofStarter("gateway.listen", RAFT, MEMORY).reportedAs("listen"));

  private Options() {}

  /** Passes the properties to {@code builder}, which must be that of their mode. */
  public static <B> B apply(ReplistoreProperties properties, Class<B> type, B builder) {
    Object result = builder;
    for (Option option : of(properties.mode()).toList()) {
      result = option.apply(properties, result);
    }
    return type.cast(result);
  }

  /** The properties and sections that reach the builder of {@code mode}. */
  public static String[] ofBuilder(Mode mode) {
    return of(mode)
        .filter(option -> !option.setter().isEmpty())
        .flatMap(Option::names)
        .toArray(String[]::new);
  }

  static Stream<Option> of(Mode mode) {
    return TABLE.stream().filter(option -> option.modes().contains(mode));
  }

  static boolean applies(String property, Mode mode) {
    return of(mode).anyMatch(option -> option.covers(property));
  }

  static boolean isLenient(String property) {
    return TABLE.stream().anyMatch(option -> option.isLenient() && option.covers(property));
  }

  /** The properties that may have caused an error about the library's option {@code name}. */
  static Stream<String> origins(String name, Mode mode) {
    return of(mode).filter(option -> option.errorNames().contains(name)).flatMap(Option::names);
  }
}
