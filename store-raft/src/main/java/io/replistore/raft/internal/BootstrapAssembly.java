package io.replistore.raft.internal;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.core.engine.state.StoreThreads;
import io.replistore.core.members.Incarnation;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.bootstrap.BackupStage;
import io.replistore.raft.internal.bootstrap.Bootstrap;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Rule;
import io.replistore.raft.internal.bootstrap.HeaderProbe;
import io.replistore.raft.internal.bootstrap.PeerIdentities;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.disk.DirectoryDisk;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.recovery.StagedRestore;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the bootstrap rules of a member from its configuration, and carries out the decision. */
final class BootstrapAssembly implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(BootstrapAssembly.class);

  private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\..*|\\[::1]):\\d+");

  /** Members on one machine. Other loopback addresses usually stand in for several machines. */
  private static final Pattern LOCALHOST =
      Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1]):\\d+");

  private static final Pattern NOT_IN_DNS = Pattern.compile("(localhost|[0-9.]+|\\[.*]):\\d+");

  /** How long a JVM remembers by default that a host name did not resolve. */
  private static final Duration NEGATIVE_DNS_TTL = Duration.ofSeconds(10);

  /** The listening period in election timeouts. Members poll a missing one once per timeout. */
  private static final int LISTENING_TIMEOUTS = 5;

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final MemberDisk disk;
  private final PeerIdentities others;
  private final HeaderProbe probe;
  private final Optional<StagedRestore> restore;
  private volatile @Nullable Bootstrap undecided;

  BootstrapAssembly(
      MemberContext context,
      MemberDisk disk,
      PeerIdentities others,
      HeaderProbe probe,
      StoreThreads threads) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.disk = disk;
    this.others = others;
    this.probe = probe;
    restore =
        config
            .restoreFrom()
            .filter(target -> disk.base() == 0)
            .map(
                target ->
                    new StagedRestore(
                        config, target, directory(disk), threads.events(), threads.callbacks()));
  }

  private static DirectoryDisk directory(MemberDisk disk) {
    if (disk instanceof DirectoryDisk directory) {
      return directory;
    }
    throw new InvalidConfigException(
        "restoreFrom", "set", "needs members on disk; set TestClusterOptions.directory");
  }

  /** Bootstraps immediately if no other instance or backup can exist; returns whether it did. */
  boolean beginsAtOnce() {
    boolean isIsolated =
        rule() == Rule.ALONE
            && LOOPBACK.matcher(config.selfAddress()).matches()
            && config.discovery().isEmpty()
            && restore.isEmpty();
    if (isIsolated) {
      logStart(new Bootstrap.Start(Incarnation.FIRST, true, false, "it is alone on this machine"));
    }
    return isIsolated;
  }

  /**
   * Collects the evidence for the decision.
   *
   * @param listens false if the caller knows that no cluster exists
   * @param startNode called once the member's incarnation is set
   * @param onFailure called instead if the decision cannot be recorded
   */
  void decide(boolean listens, Runnable startNode, Consumer<StoreException> onFailure) {
    Rule rule = rule();
    boolean probes = config.discovery().isPresent() && rule != Rule.JOIN && rule != Rule.NEVER;
    Bootstrap.Settings settings =
        new Bootstrap.Settings(
            rule,
            disk.base(),
            listeningPeriod(rule, listens),
            probes ? Optional.of(probe) : Optional.empty(),
            restore.map(BackupStage.class::cast));
    Bootstrap bootstrap =
        new Bootstrap(
            members, context.timing(), settings, start -> begin(start, startNode, onFailure));
    undecided = bootstrap;
    others.notifyListener(bootstrap);
    context.leadership().onRequestWithoutLeader(bootstrap::onRequest);
    bootstrap.start();
  }

  /** Restoring a backup overrides {@code neverFounds}, which only forbids an empty cluster. */
  private Rule rule() {
    if (members.founders().isEmpty()) {
      return Rule.JOIN;
    }
    boolean isBackupRequired = config.neverFounds() && disk.base() == 0;
    if (isBackupRequired && restore.isEmpty()) {
      return Rule.NEVER;
    }
    if (members.isAlone()) {
      return Rule.ALONE;
    }
    return config.discovery().isPresent() || config.voters().isPresent() || isBackupRequired
        ? Rule.ALL
        : Rule.MAJORITY;
  }

  private Duration listeningPeriod(Rule rule, boolean listens) {
    Duration polls = config.electionTimeout().multipliedBy(LISTENING_TIMEOUTS);
    if (rule == Rule.ALONE) {
      return Collections.max(List.of(polls, BootstrapPolicy.WAIT_MIN));
    }
    String address = config.selfAddress();
    if (!listens
        || disk.base() != 0
        || (rule == Rule.MAJORITY && LOCALHOST.matcher(address).matches())) {
      return Duration.ZERO;
    }
    Duration period = Collections.max(List.of(polls, BootstrapPolicy.LISTENING_MIN));
    // The name of a pod does not resolve while the pod is gone.
    boolean mayBeCached = config.voters().isPresent() && !NOT_IN_DNS.matcher(address).matches();
    return mayBeCached ? period.plus(NEGATIVE_DNS_TTL) : period;
  }

  private void begin(
      Bootstrap.Start start, Runnable startNode, Consumer<StoreException> onFailure) {
    try {
      if (start.usesStagedBackup()) {
        restore.orElseThrow().commit();
      }
      disk.recordIncarnation(start.incarnation());
    } catch (StoreException e) {
      onFailure.accept(e);
      return;
    } finally {
      close();
    }
    members.begin(start.incarnation());
    others.notifyListener(null);
    logStart(start);
    startNode.run();
  }

  /** An unintended bootstrap has no other symptom: the new cluster is healthy. */
  private void logStart(Bootstrap.Start start) {
    String store = members.cluster();
    if (!start.isBootstrap()) {
      log.info(
          "member has no data and does not bootstrap: {} store={} member={}",
          start.reason(),
          store,
          members.self());
    } else if (disk.base() != 0) {
      log.info("bootstrapping a cluster from a backup store={} member={}", store, members.self());
    } else if (members.isAlone()) {
      log.warn(
          "bootstrapping a cluster of one member because no peers are configured; it starts empty, and other instances do not share its data store={} member={}",
          store,
          members.self());
    } else {
      log.warn(
          "bootstrapping a new, EMPTY cluster: {}; if this cluster has had data, stop it and see the disaster recovery guide store={} member={} initialMembers={}",
          start.reason(),
          store,
          members.self(),
          config.peers().keySet());
    }
  }

  /** Why this member is not participating yet; empty if it is. */
  Optional<String> reason() {
    return Optional.ofNullable(undecided).flatMap(Bootstrap::reason);
  }

  /** Starts the node without querying peers, if it is still waiting for them. */
  void beginAlone() {
    Optional.ofNullable(undecided).ifPresent(Bootstrap::beginAlone);
  }

  /** Discards a backup that was prepared but not used. */
  @Override
  public void close() {
    restore.ifPresent(StagedRestore::close);
  }
}
