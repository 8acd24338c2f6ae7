package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.internal.LocalData;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Takes a member out of {@code OPENING}: it runs with its data, or leaves the start to its {@link
 * Bootstrap}.
 */
public final class MemberStart {
  private static final Log log = Slf4jLog.of(MemberStart.class);

  /** How long opening waits for a backup target. {@link Bootstrap} waits for a slower one. */
  private static final Duration LISTING_WAIT = Duration.ofSeconds(2);

  private final RaftStoreConfig config;
  private final Members members;
  private final Lifecycle lifecycle;
  private final LeaderTracker leadership;
  private final RaftStorage disk;
  private final LocalState state;
  private final NodeLauncher launcher;
  private final BootstrapSettings settings;
  private final Bootstrap bootstrap;

  /** {@code loop} runs a task on the control loop, and then {@link Bootstrap#step}. */
  public MemberStart(
      MemberContext context,
      MemberBase base,
      KnownPeers peers,
      NodeLauncher launcher,
      Executor loop) {
    this.config = context.config();
    this.members = context.members();
    this.lifecycle = context.lifecycle();
    this.leadership = context.leadership();
    this.disk = base.disk();
    this.state = base.state();
    this.launcher = launcher;
    settings = BootstrapSettings.of(config, members, disk.base(), base.environment().listens());
    bootstrap = new Bootstrap(context, peers, settings, launcher, loop);
  }

  public Bootstrap bootstrap() {
    return bootstrap;
  }

  /** Called once the port is open, and before the control loop starts. Blocks. */
  public void run() {
    int onDisk = disk.incarnation();
    if (!lifecycle.isActive()) {
      standBy(onDisk);
    } else if (hasData()) {
      if (config.restoreFrom().isPresent()) {
        log.info(
            "restoreFrom is not used, because this member has data; only empty members restore store={} member={}",
            members.cluster(),
            members.self());
      }
      runWithData(onDisk);
    } else {
      runWithoutData(onDisk);
    }
  }

  /**
   * The member of this name was found running with data. A sole initial member records that it
   * joins, because no peer would prevent its bootstrap after a restart. Blocks the control loop.
   */
  public void onNamesake() {
    bootstrap.onNamesake();
    if (settings.rule() == BootstrapPolicy.Rule.ALONE
        && lifecycle.state() == Lifecycle.State.JOINING) {
      disk.recordIncarnation(members.incarnation(members.self()).number());
    }
  }

  /** Any thread. */
  public LocalData localData() {
    if (members.founders().isEmpty()) {
      // A joining member replays the history, in which later keys are absent.
      MemberTable table = members.table();
      boolean isAdmitted =
          members.present().isPresent() || table.removed().contains(members.self());
      return isAdmitted && !table.isEmpty() ? LocalData.PRESENT : LocalData.MISSING;
    }
    if (state.machine().appliedIndex() > 0) {
      return LocalData.PRESENT;
    }
    return settings.mayBootstrap() && !bootstrap.seesBackup() && leadership.view().leader() == null
        ? LocalData.NO_CLUSTER
        : LocalData.MISSING;
  }

  /** Whether the state or a snapshot has more than the cluster's initial state. */
  private boolean hasData() {
    long base = disk.baseIndex();
    return state.machine().appliedIndex() > base || disk.newestSnapshotIndex() > base;
  }

  private void runWithData(int incarnation) {
    lifecycle.fire(Lifecycle.Event.FIND_DATA);
    startAs(Math.max(incarnation, Incarnation.FIRST));
  }

  private void runWithoutData(int onDisk) {
    if (onDisk == 0 && disk.base() != 0 && !members.table().isEmpty()) {
      RestoredMembers.check(members.table(), config.peers().keySet());
    }
    if (settings.hasBackupTarget()) {
      launcher.requireDirectory();
    }
    if (onDisk == 0 && isAloneOnThisMachine()) {
      launcher.logStart(
          new Bootstrap.Start(Incarnation.FIRST, true, false, "it is alone on this machine"));
      runWithData(Incarnation.FIRST);
    } else if (onDisk == 0) {
      bootstrap.start();
    } else if (startAs(onDisk)) {
      // Only the node can find out whether the log is empty.
      bootstrap.resume(onDisk);
    }
  }

  /** Whether no other instance or backup can exist. */
  private boolean isAloneOnThisMachine() {
    return settings.rule() == BootstrapPolicy.Rule.ALONE
        && Listening.isLoopback(config)
        && config.discovery().isEmpty()
        && !settings.hasBackupTarget()
        && launcher.ownBackups(LISTING_WAIT).isEmpty();
  }

  /** Returns whether the node has started. */
  private boolean startAs(int incarnation) {
    members.begin(incarnation);
    try {
      launcher.run();
      return true;
    } catch (CorruptionException e) {
      state.fail(e);
      standBy(incarnation);
      return false;
    }
  }

  /** Exchanges reports without a Raft node. The member table may be among the damaged data. */
  private void standBy(int incarnation) {
    members.begin(Math.max(incarnation, Incarnation.FIRST));
    members.join();
  }
}
