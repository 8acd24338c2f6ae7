package io.replistore.raft.internal;

import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.engine.state.StoreThreads;
import io.replistore.core.members.Incarnation;
import io.replistore.core.threads.Tasks;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the bootstrap rules of a member from its configuration, and carries out the decisions.
 */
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
  private final StoreThreads threads;
  private final Optional<BackupTarget> backups;
  private volatile @Nullable Bootstrap undecided;

  // Guarded by this.
  private @Nullable StagedRestore staged;
  private boolean isClosed;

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
    this.threads = threads;
    backups = config.restoreFrom().filter(target -> disk.base() == 0);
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
            && backups.isEmpty();
    if (isIsolated) {
      logStart(new Bootstrap.Start(Incarnation.FIRST, true, false, "it is alone on this machine"));
    }
    return isIsolated;
  }

  /**
   * Prepares the decision, before the member has an incarnation. The caller starts or resumes it.
   *
   * @param listens false if the caller knows that no cluster exists
   * @param executor starts and stops {@code node}, which blocks
   * @param onFailure called if a decision cannot be carried out
   */
  Bootstrap prepare(
      boolean listens, NodeStart node, Executor executor, Consumer<StoreException> onFailure) {
    Rule rule = rule();
    boolean probes = config.discovery().isPresent() && rule != Rule.JOIN && rule != Rule.NEVER;
    Bootstrap.Settings settings =
        new Bootstrap.Settings(
            rule,
            disk.base(),
            listeningPeriod(rule, listens),
            probes ? Optional.of(probe) : Optional.empty(),
            backups.map(target -> stageOf(target, directory(disk))));
    return new Bootstrap(
        members, context.timing(), settings, new Decisions(node, executor, onFailure));
  }

  /** Passes the peers' responses and the application's requests to {@code bootstrap}. */
  void connect(Bootstrap bootstrap) {
    undecided = bootstrap;
    others.notifyListener(bootstrap);
    context.leadership().onRequestWithoutLeader(bootstrap::onRequest);
  }

  private BackupStage stageOf(BackupTarget target, DirectoryDisk directory) {
    return () -> staged(target, directory).prepare();
  }

  private synchronized StagedRestore staged(BackupTarget target, DirectoryDisk directory) {
    if (isClosed) {
      throw new StoreClosedException();
    }
    if (staged == null) {
      staged = new StagedRestore(config, target, directory, threads.events(), threads.callbacks());
    }
    return staged;
  }

  /** Makes the prepared backup the member's data if {@code isUsed}, or else discards it. */
  private synchronized void endStaging(boolean isUsed) {
    try (StagedRestore prepared = staged) {
      staged = null;
      if (isUsed) {
        Optional.ofNullable(prepared).orElseThrow(StoreClosedException::new).commit();
      }
    }
  }

  /** Restoring a backup overrides {@code neverFounds}, which only forbids an empty cluster. */
  private Rule rule() {
    if (members.founders().isEmpty()) {
      return Rule.JOIN;
    }
    boolean isBackupRequired = config.neverFounds() && disk.base() == 0;
    if (isBackupRequired && backups.isEmpty()) {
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
    boolean mayBeCached =
        (config.voters().isPresent() || backups.isPresent())
            && !NOT_IN_DNS.matcher(address).matches();
    return mayBeCached ? period.plus(NEGATIVE_DNS_TTL) : period;
  }

  /** Starts and stops the Raft node, in the order of the decisions. */
  private final class Decisions implements Bootstrap.Node {
    private final NodeStart node;
    private final Executor executor;
    private final Consumer<StoreException> onFailure;

    /** The last start. Guarded by the {@link Bootstrap}. */
    private CompletableFuture<Void> started = CompletableFuture.completedFuture(null);

    Decisions(NodeStart node, Executor executor, Consumer<StoreException> onFailure) {
      this.node = node;
      this.executor = task -> Tasks.executeOrRun(executor, task);
      this.onFailure = onFailure;
    }

    @Override
    public void start(Bootstrap.Start start) {
      try {
        endStaging(start.usesStagedBackup());
        disk.noteIncarnation(start.incarnation());
      } catch (StoreException e) {
        onFailure.accept(e);
        return;
      }
      members.begin(start.incarnation());
      logStart(start);
      started = CompletableFuture.runAsync(() -> node.runLater(onFailure), executor);
    }

    @Override
    public boolean hasEntries() {
      return others.guard().hasEntries();
    }

    @Override
    public CompletableFuture<Boolean> withdraw() {
      return started.thenApplyAsync(done -> stopIfEmpty(), executor);
    }

    private boolean stopIfEmpty() {
      if (hasEntries() || !node.stop()) {
        return false;
      }
      if (hasEntries()) {
        node.runLater(onFailure);
        return false;
      }
      try {
        others.guard().onWithdrawn();
      } catch (StoreException e) {
        onFailure.accept(e);
        return false;
      }
      members.withdraw();
      log.info(
          "member has no log entry and its peers have changed; deciding again whether to bootstrap store={} member={}",
          members.cluster(),
          members.self());
      return true;
    }

    @Override
    public void onFinal() {
      others.notifyListener(null);
    }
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
  public synchronized void close() {
    isClosed = true;
    endStaging(false);
  }
}
