package io.replistore.raft.internal.io.jraft.node;

import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.StateMachine;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.NodeOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.ReadOnlyOption;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.ThroughputSnapshotThrottle;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;

/** Creates the options of a Raft node, and explains those that differ from the defaults. */
public final class JRaftOptions {
  private static final int SNAPSHOT_CHUNK_BYTES = 1 << 20;

  private static final int IN_FLIGHT_MESSAGES_MAX = 32;

  /** An append message ends with the entry that exceeds this size. */
  private static final int MESSAGE_BYTES = 512 << 10;

  /** The time limit without progress; see {@code RaftRpcClient}. */
  private static final int INSTALL_SNAPSHOT_MILLIS_MAX = 30 * 60 * 1000;

  /**
   * A receiver that gets nothing in one cycle only retries after a second, so shorter cycles would
   * be useless.
   */
  private static final int THROTTLE_CYCLES_PER_SECOND = 1;

  private static final int RPC_THREADS_MAX = 12;

  private JRaftOptions() {}

  /**
   * Makes a leader step down two election timeouts after it sent the last heartbeat that a majority
   * acknowledged. jraft's default is less than one timeout. On a busy machine heartbeats are less
   * frequent than that, so a leader could step down while all members still followed it. A leader
   * that really is partitioned commits nothing in that time, and does not prevent the others from
   * electing a new one.
   */
  private static final class LenientOptions extends NodeOptions {
    @Override
    public int getLeaderLeaseTimeoutMs() {
      return 2 * getElectionTimeoutMs();
    }
  }

  static NodeOptions of(
      RaftStoreConfig config,
      Members members,
      RaftStorage.RaftPaths paths,
      StateMachine machine,
      List<ExecutorService> appendExecutors) {
    NodeOptions options = new LenientOptions();
    options.setInitialConf(PeerIds.initial(members));
    options.setFsm(machine);
    options.setLogUri(paths.log());
    options.setRaftMetaUri(paths.meta());
    options.setSnapshotUri(paths.snapshots());
    options.setElectionTimeoutMs((int) config.electionTimeout().toMillis());
    // By count and bytes instead of time, see SnapshotPolicy.
    options.setSnapshotIntervalSecs(0);
    options.setSnapshotThrottle(
        new ThroughputSnapshotThrottle(
            config.snapshotBytesPerSecond(), THROTTLE_CYCLES_PER_SECOND));
    options.setRpcInstallSnapshotTimeout(INSTALL_SNAPSHOT_MILLIS_MAX);
    options.setDisableCli(true);
    options.setEnableMetrics(false);
    options.setRpcProcessorThreadPoolSize(RPC_THREADS_MAX);
    options.setAppendEntriesExecutors(
        DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
            appendExecutors.toArray(ExecutorService[]::new)));
    options.setRaftOptions(raftOptions(config));
    share(options.getRaftOptions(), config, members);
    return options;
  }

  /** Divides the in-flight budget among the current members. */
  static void share(RaftOptions options, RaftStoreConfig config, Members members) {
    long bytesMax = MemoryBudget.ofMember(config.memoryBytes()).bytes(Row.REPLICATION);
    options.setMaxReplicatorInflightMsgs(
        inFlightMessages(bytesMax, config.limits().requestBytesMax(), members.others().size()));
  }

  private static RaftOptions raftOptions(RaftStoreConfig config) {
    RaftOptions options = new RaftOptions();
    options.setSync(true);
    options.setSyncMeta(true);
    options.setEnableLogEntryChecksum(true);
    options.setOpenStatistics(false);
    options.setMaxLogsInMemoryBytes(
        MemoryBudget.ofMember(config.memoryBytes()).bytes(Row.UNAPPLIED_LOG));
    options.setMaxByteCountPerRpc(SNAPSHOT_CHUNK_BYTES);
    options.setMaxBodySize(MESSAGE_BYTES);
    options.setApplyBatch(64);
    options.setMaxElectionDelayMs(electionSpreadMillis(config.electionTimeout()));
    options.setElectionHeartbeatFactor(AdaptiveElectionTimeout.HEARTBEATS);
    // Confirm the leader by a round to a quorum. The alternative relies on clocks.
    options.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
    return options;
  }

  /**
   * The limit on in-flight append messages for each of {@code others} members. Members that are
   * paused, or lagging on a slow network, must not exhaust the leader's heap.
   */
  static int inFlightMessages(long bytesMax, int requestBytesMax, int others) {
    long fitting = bytesMax / (MESSAGE_BYTES + requestBytesMax) / Math.max(1, others);
    return Math.clamp(fitting, 2, IN_FLIGHT_MESSAGES_MAX);
  }

  /**
   * The maximum jitter added to the election timeout, so that members rarely start elections at the
   * same time.
   */
  static int electionSpreadMillis(Duration electionTimeout) {
    return (int) Math.max(10, electionTimeout.toMillis() * 3 / 8);
  }
}
