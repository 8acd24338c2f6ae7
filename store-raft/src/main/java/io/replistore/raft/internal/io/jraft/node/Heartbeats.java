package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.timer.RaftTimers;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.ReplicatorOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcUtils;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.Utils;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Sends a leader's periodic heartbeats, all on one thread. A heartbeat that might block goes to
 * jraft's pool instead, so that one member cannot delay the heartbeats to the others.
 *
 * <p>A learner starts no election, so while nothing changes it gets only one heartbeat in {@link
 * #LEARNER_INTERVALS} intervals.
 */
final class Heartbeats implements RaftTimers.HeartbeatSender {
  private static final Log log = Slf4jLog.of(Heartbeats.class);

  private static final int LEARNER_INTERVALS = 8;

  /** Less than the time after which the idle threads of jraft's pool exit. */
  private static final long POOL_USE_MILLIS = 1_500;

  private final GuardedNode node;
  private final Members members;
  private final Duration interval;

  /** The commit index in the last heartbeat to each member. */
  private final Map<MemberId, Long> announced = new ConcurrentHashMap<>();

  private volatile Executor network = Runnable::run;

  /** Timer thread only. */
  private long poolUsedMillis = Utils.monotonicMs() - POOL_USE_MILLIS;

  Heartbeats(GuardedNode node, Members members) {
    this.node = node;
    this.members = members;
    this.interval = node.heartbeatInterval();
  }

  /** Sends on {@code network}, so that a quick response never finds its replicator still locked. */
  void sendOn(Executor network) {
    this.network = network;
  }

  /** The longest time between two heartbeats that an idle learner gets. */
  static long learnerMillis(Duration interval) {
    return interval.toMillis() * LEARNER_INTERVALS;
  }

  @Override
  public Duration interval() {
    return interval;
  }

  @Override
  public void onDue(List<Replicator.Heartbeat> heartbeats) {
    Tasks.executeOrRun(network, () -> heartbeats.forEach(this::dispatchOrStop));
    keepPoolThread();
  }

  private void dispatchOrStop(Replicator.Heartbeat heartbeat) {
    try {
      dispatch(heartbeat);
    } catch (Error e) {
      onFailure(e);
    } catch (RuntimeException e) {
      // The other members must still get theirs.
      log.error("cannot send a heartbeat store={} member={}", members.cluster(), members.self(), e);
    }
  }

  @Override
  public void onFailure(Error cause) {
    FailStop.stop(node, cause);
  }

  private void dispatch(Replicator.Heartbeat heartbeat) {
    ThreadId replicator = heartbeat.replicator();
    if (!replicator.mutex().tryLock()) {
      var _ = RpcUtils.runInThread(heartbeat::send);
      return;
    }
    try {
      sendOrSkip(heartbeat);
    } finally {
      replicator.unlock();
    }
  }

  private void sendOrSkip(Replicator.Heartbeat heartbeat) {
    ReplicatorOptions options = heartbeat.options();
    long last = options.getLogManager().getLastLogIndex();
    if (Replicator.getNextIndexUnsafe(heartbeat.replicator()) != last + 1) {
      heartbeat.run(); // It needs the term of an older entry, which may be read from disk.
      return;
    }
    MemberId member = PeerIds.memberAt(options.getPeerId().getEndpoint());
    long committed = options.getBallotBox().getLastCommittedIndex();
    Long before = announced.put(member, committed);
    boolean isUpToDate = committed == last && before != null && before == committed;
    if (isUpToDate && maySkip(member, heartbeat.replicator())) {
      heartbeat.skip();
    } else {
      heartbeat.send();
    }
  }

  private boolean maySkip(MemberId member, ThreadId replicator) {
    long silenceMillis = Utils.monotonicMs() - Replicator.getLastRpcSendTimestamp(replicator);
    return silenceMillis < learnerMillis(interval) - interval.toMillis()
        && members.learners().contains(member);
  }

  /** A leader needs a thread in jraft's pool even when the OS has none left to give. */
  private void keepPoolThread() {
    long now = Utils.monotonicMs();
    if (now - poolUsedMillis >= POOL_USE_MILLIS) {
      poolUsedMillis = now;
      var _ = RpcUtils.runInThread(() -> {});
    }
  }
}
