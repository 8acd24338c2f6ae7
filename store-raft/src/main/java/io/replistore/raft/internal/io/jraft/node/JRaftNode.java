package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.threads.DaemonThreads;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.jraft.FollowerProgress;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.internal.io.jraft.commit.CommitNotices;
import io.replistore.raft.internal.io.jraft.election.CrashFailover;
import io.replistore.raft.internal.io.jraft.timer.RaftTimers;
import io.replistore.raft.shaded.alipay.sofa.jraft.StateMachine;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.State;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.LogEntryCorruptedException;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.NodeOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcClient;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RpcFactoryHelper;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member's Raft node, from startup to complete shutdown. */
public final class JRaftNode implements AutoCloseable {
  private static final long CALLBACK_IDLE_SECONDS = 10;

  private final GuardedNode node;
  private final NodeInbox inbox;
  private final Members members;
  private final List<ExecutorService> appendExecutors;
  private final Heartbeats heartbeats;
  private final RaftTimers timers;
  private final CrashFailover crashFailover;
  private final FollowerProgress followers;
  private final CommitNotices notices;
  private volatile @Nullable NodeProgress progress;

  /** Whether the shutdown has worked off all queued writes and truncations of the log. */
  private volatile boolean isDrained;

  /**
   * A node's dependencies.
   *
   * @param disk stores its log, term, vote and snapshots
   * @param gate pauses its timers and state machine calls
   * @param client sends requests to other members
   * @param notices sends a request that needs no response; returns false if it cannot arrive
   * @param onLoaded called when the node has loaded its log and snapshot, before participating in
   *     Raft
   * @param logListener notified of log events, on any thread
   */
  public record Environment(
      RaftStorage disk,
      PauseGate gate,
      RpcClient client,
      BiPredicate<MemberId, AppendEntriesRequest> notices,
      Consumer<NodeProgress> onLoaded,
      RaftStorage.LogListener logListener) {}

  private JRaftNode(GuardedNode node, Members members, Environment around) {
    this.node = node;
    this.inbox = new NodeInbox(node);
    this.members = members;
    followers =
        new FollowerProgress(node, members, node::learnerTimeoutMs, node.fitness()::nanosOf);
    notices = new CommitNotices(node, members, followers, around.notices);
    String prefix = "replistore-" + members.self() + "-";
    // Each member's responses stay on one of them, so a stalled replicator cannot occupy both.
    appendExecutors =
        List.of(DaemonThreads.pool(prefix + "append", 1), DaemonThreads.pool(prefix + "append", 1));
    heartbeats = new Heartbeats(node, members);
    timers = new RaftTimers(prefix, around.gate, heartbeats);
    crashFailover = new CrashFailover(node, members, timers);
    node.promises().sendTo(notices);
  }

  /**
   * Starts a node. Other members must already be able to connect to this one.
   *
   * @param appliedIndex the last log entry whose effects are in the data of this member
   * @param node what to start
   * @throws CorruptionException if what is on disk is damaged
   * @throws StorageException if the disk cannot be read or written
   */
  public static JRaftNode start(
      MemberContext context,
      StateMachine machine,
      long appliedIndex,
      GuardedNode node,
      Environment around) {
    RaftStoreConfig config = context.config();
    Members members = context.members();
    node.setVoter(members.isVoter());
    JRaftNode started = new JRaftNode(node, members, around);
    boolean isReady = false;
    try {
      SharedExecutor.of(members.cluster()).add(node.failures());
      StateMachine gated = new GatedStateMachine(machine, around.gate);
      NodeOptions options =
          JRaftOptions.of(config, members, around.disk.raftPaths(), gated, started.appendExecutors);
      options.setServiceFactory(
          around.disk.raftStorages(members.isOnlyVoter(), appliedIndex, around.logListener));
      if (!RpcFactoryHelper.withClient(
          () -> clientFor(node, around), () -> started.timers.use(() -> node.init(options)))) {
        throw notStarted(config, null);
      }
      started.progress = NodeProgress.of(node);
      node.startLearnerElectionTimer();
      endIdleCallbackThreads(node);
      isReady = true;
      return started;
    } catch (StoreException e) {
      throw e;
    } catch (RuntimeException e) {
      throw notStarted(config, e);
    } finally {
      if (!isReady) {
        started.close();
      }
    }
  }

  private static void endIdleCallbackThreads(GuardedNode node) {
    if (node.getRpcService() instanceof AbstractClientService client) {
      client.rpcExecutor().setKeepAliveTime(CALLBACK_IDLE_SECONDS, TimeUnit.SECONDS);
      client.rpcExecutor().allowCoreThreadTimeOut(true);
    }
  }

  private static StoreException notStarted(
      RaftStoreConfig config, @Nullable RuntimeException cause) {
    String what = "the Raft node cannot start from the data in " + config.dataDirectory();
    // The storages throw what their own checks find, and jraft verifies the checksums of entries.
    return cause instanceof LogEntryCorruptedException
        ? new CorruptionException(what, cause)
        : StoreException.unexpected(what, cause);
  }

  /**
   * Called when {@code loaded} requests its client. Only at this point has the node read its disk
   * while its resume position can still be set.
   */
  private static RpcClient clientFor(GuardedNode loaded, Environment around) {
    loaded.setExceptionHandler(new FailStop(loaded));
    AppendTracker.install(loaded);
    around.onLoaded.accept(NodeProgress.of(loaded));
    return around.client;
  }

  public GuardedNode node() {
    return node;
  }

  public CrashFailover crashFailover() {
    return crashFailover;
  }

  /**
   * Stops the node from participating because its member has failed; a leader steps down. Blocks on
   * the node's lock, so must not be called on one of the node's threads.
   */
  public void fail() {
    FailStop.stopNode(node, null);
  }

  /**
   * The node's role while not leading. Only the member's life cycle reports {@link Role#STOPPED},
   * because a failed node stops before the member knows the cause.
   */
  public Role idleRole() {
    if (node.getNodeState() == State.STATE_CANDIDATE) {
      return Role.CANDIDATE;
    }
    return members.isVoter() ? Role.FOLLOWER : Role.LEARNER;
  }

  public void onTable(RaftStoreConfig config) {
    JRaftOptions.share(node.getRaftOptions(), config, members);
    node.setVoter(members.isVoter());
  }

  /** Whether the node considers itself the leader. The state machine learns of changes later. */
  public boolean isLeading() {
    return node.isLeader(false);
  }

  /** See {@link NodeInbox#setInlineAppend}. */
  public void setInlineAppend(Executor network) {
    inbox.setInlineAppend(network);
    heartbeats.sendOn(network);
  }

  /** See {@link NodeInbox#add}. */
  void propose(Task task) {
    inbox.add(task);
  }

  /**
   * Whether {@code response} to this node's {@code request} can be handled without blocking:
   * neither on the disk, to persist a new term or read old entries, nor on another thread that is
   * sending to that member.
   */
  public boolean isQuick(MemberId from, Object request, Object response) {
    return response instanceof ReadIndexResponse
        || (response instanceof AppendEntriesResponse appended
            && appended.getSuccess()
            && appended.getTerm() <= node.currentTerm()
            && followers.isFree(from, GuardedNode.isHeartbeat(request)));
  }

  PeerId peerId(MemberId id) {
    return PeerIds.of(members, id);
  }

  /** The node's components; only available once the node has started. */
  public NodeProgress progress() {
    return Objects.requireNonNull(progress, "not started");
  }

  public FollowerProgress followers() {
    return followers;
  }

  CommitNotices notices() {
    return notices;
  }

  /** Whether the node is fetching or loading the leader's snapshot. Never blocks. */
  public boolean isInstallingSnapshot() {
    return node.snapshotExecutor() != null && node.snapshotExecutor().isInstallingSnapshot();
  }

  /** Shuts down the node; returns when its files are closed. */
  @Override
  public void close() {
    if (NodeShutdown.canShutDown(node)) {
      inbox.close();
      isDrained = NodeShutdown.shutDown(node);
    } else {
      NodeShutdown.closeParts(node);
    }
    SharedExecutor.of(members.cluster()).remove(node.failures());
    timers.close();
    DaemonThreads.closeAll(appendExecutors);
  }

  /**
   * The durable index of this closed node, or 0 if the index is unknown. After a write that failed
   * or did not finish, jraft's disk index can name a conflicting entry that is already truncated.
   */
  public long durableIndexAtClose() {
    return isDrained && !progress().hasLogFailed() ? progress().durableIndex() : 0;
  }
}
