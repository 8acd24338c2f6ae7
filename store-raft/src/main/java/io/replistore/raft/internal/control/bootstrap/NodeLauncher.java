package io.replistore.raft.internal.control.bootstrap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.StoreThreads;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.control.recovery.StagedRestore;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops a member's Raft node, and stages the backup that it may start from. Its lock
 * makes closing wait for these.
 */
public final class NodeLauncher implements Bootstrap.Node, AutoCloseable {
  private static final Log log = Slf4jLog.of(NodeLauncher.class);

  private final RaftStoreConfig config;
  private final Members members;
  private final Lifecycle lifecycle;
  private final MemberBase base;
  private final MemberDisk disk;
  private final ClusterIdGuard clusterId;
  private final Supplier<Wiring> wiring;

  @GuardedBy("this")
  private @Nullable JRaftNode started;

  @GuardedBy("this")
  private @Nullable StagedRestore staged;

  @GuardedBy("this")
  private final OwnBackups ownBackups;

  @GuardedBy("this")
  private boolean closed;

  /** Connects a node to the rest of its member. All methods block. */
  public interface Wiring {
    JRaftNode start();

    void connect(JRaftNode started);

    /** Stops a node that has no log entry, and leaves the rest of the member ready for another. */
    void withdraw(JRaftNode started);

    void end(JRaftNode started);
  }

  /** {@code wiring} is not called before the member's port is open. */
  public NodeLauncher(
      MemberContext context, MemberBase base, ClusterIdGuard clusterId, Supplier<Wiring> wiring) {
    this.config = context.config();
    this.members = context.members();
    this.lifecycle = context.lifecycle();
    this.base = base;
    this.disk = base.disk();
    this.clusterId = clusterId;
    this.wiring = wiring;
    ownBackups =
        new OwnBackups(
            config.clusterName(),
            base.backupTargets(),
            base.storeThreads().callbacks(),
            context.ticker());
  }

  /** Starts the node, unless the member has been closed. Blocks. */
  synchronized void run() {
    if (!closed) {
      JRaftNode node = wiring.get().start();
      started = node;
      wiring.get().connect(node);
      if (!lifecycle.isActive()) {
        node.fail(); // The member was halted before it had this node.
      }
    }
  }

  @Override
  public synchronized void start(Bootstrap.Start start) {
    if (closed) {
      return;
    }
    endStaging(start.usesStagedBackup());
    ownBackups.reset();
    disk.noteIncarnation(start.incarnation());
    members.begin(start.incarnation());
    logStart(start);
    run();
  }

  /** An unknown error stops the member: it is no evidence of damage. */
  @Override
  public void fail(Throwable error) {
    if (error instanceof StoreException failure) {
      base.state().fail(failure);
    } else {
      ThreadFailures.current().report(error);
    }
  }

  @Override
  public boolean hasEntries() {
    return clusterId.hasEntries();
  }

  @Override
  public synchronized boolean withdraw() {
    JRaftNode running = started;
    if (closed || running == null || hasEntries()) {
      return false;
    }
    started = null;
    wiring.get().withdraw(running);
    if (hasEntries()) {
      run();
      return false;
    }
    clusterId.onWithdrawn();

    members.withdraw();
    log.info(
        "member has no log entry and its peers have changed; deciding again whether to bootstrap store={} member={}",
        members.cluster(),
        members.self());
    return true;
  }

  @Override
  public synchronized CompletableFuture<Long> prepareBackup() {
    if (closed) {
      throw new StoreClosedException();
    }
    if (staged == null) {
      StoreThreads threads = base.storeThreads();
      staged =
          new StagedRestore(
              config,
              config.restoreFrom().orElseThrow(),
              requireDirectory(),
              threads.events(),
              threads.callbacks());
    }
    return staged.prepare();
  }

  @Override
  public synchronized Optional<String> ownBackups(Duration patience) {
    return closed ? Optional.of("is closing") : ownBackups.obstacle(patience);
  }

  /** Throws if a backup cannot be staged on this member's disk. */
  DirectoryDisk requireDirectory() {
    if (disk instanceof DirectoryDisk directory) {
      return directory;
    }
    throw new InvalidConfigException(
        "restoreFrom", "set", "needs members on disk; set TestClusterOptions.directory");
  }

  /** Makes the prepared backup the member's data if {@code isUsed}, or else discards it. */
  @GuardedBy("this")
  private void endStaging(boolean isUsed) {
    try (StagedRestore prepared = staged) {
      staged = null;
      if (isUsed) {
        Objects.requireNonNull(prepared).commit();
      }
    }
  }

  /**
   * Warns if a cluster may have existed before. An unintended bootstrap has no other symptom: the
   * new cluster is healthy.
   */
  void logStart(Bootstrap.Start start) {
    String store = members.cluster();
    if (!start.isBootstrap()) {
      log.info(
          "member has no data and does not bootstrap: {} store={} member={}",
          start.reason(),
          store,
          members.self());
    } else if (disk.base() != 0) {
      log.info("bootstrapping a cluster from a backup store={} member={}", store, members.self());
    } else if (!base.environment().listens()) {
      log.info("bootstrapping a new cluster store={} member={}", store, members.self());
    } else if (members.isAlone()) {
      log.warn(
          "bootstrapping a cluster of one member because no other peers are configured; it starts empty, and other instances do not share its data store={} member={}",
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

  /** Discards an unused backup, and stops the node. Returns when its files are closed. */
  @Override
  public synchronized void close() {
    closed = true;
    endStaging(false);
    ownBackups.reset();
    JRaftNode running = started;
    if (running != null) {
      wiring.get().end(running);
    }
  }
}
