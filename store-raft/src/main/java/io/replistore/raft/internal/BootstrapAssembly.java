package io.replistore.raft.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Rule;
import io.replistore.raft.internal.bootstrap.ClusterIdGuard;
import io.replistore.raft.internal.bootstrap.Listening;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.disk.DirectoryDisk;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.lifecycle.Lifecycle;
import io.replistore.raft.internal.peers.HeaderProbe;
import io.replistore.raft.internal.recovery.StagedRestore;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the bootstrap rules of a member from its configuration, and carries out the decisions.
 */
final class BootstrapAssembly implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(BootstrapAssembly.class);

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final MemberDisk disk;
  private final ClusterIdGuard clusterId;
  private final Lifecycle lifecycle;
  private final HeaderProbe probe;
  private final StoreThreads threads;
  private final Optional<BackupTarget> backups;
  private volatile @Nullable Bootstrap undecided;

  @GuardedBy("this")
  private @Nullable StagedRestore staged;

  @GuardedBy("this")
  private boolean isClosed;

  BootstrapAssembly(
      MemberContext context,
      MemberDisk disk,
      ClusterIdGuard clusterId,
      Lifecycle lifecycle,
      HeaderProbe probe,
      StoreThreads threads) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.disk = disk;
    this.clusterId = clusterId;
    this.lifecycle = lifecycle;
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
            && Listening.isLoopback(config)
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
            rule == Rule.ALONE || (listens && disk.base() == 0)
                ? Listening.of(config, rule)
                : Listening.NONE,
            probes ? Optional.of(probe) : Optional.empty(),
            backups.map(target -> stageOf(target, directory(disk))));
    Bootstrap created =
        new Bootstrap(
            members,
            context.timing(),
            settings,
            new Decisions(node, executor, onFailure),
            lifecycle);
    undecided = created;
    return created;
  }

  /** The decision, for as long as it can change. */
  Optional<Bootstrap> tentative() {
    return lifecycle.state().isTentative() ? Optional.ofNullable(undecided) : Optional.empty();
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

  /** Restoring a backup overrides {@code neverBootstraps}, which only forbids an empty cluster. */
  private Rule rule() {
    if (members.founders().isEmpty()) {
      return Rule.JOIN;
    }
    boolean isBackupRequired = config.neverBootstraps() && disk.base() == 0;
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
      return clusterId.hasEntries();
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
        clusterId.onWithdrawn();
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

  /** Discards a backup that was prepared but not used. */
  @Override
  public synchronized void close() {
    isClosed = true;
    Optional.ofNullable(undecided).ifPresent(Bootstrap::close);
    endStaging(false);
  }
}
