package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.shaded.alipay.sofa.jraft.Closure;
import io.replistore.raft.shaded.alipay.sofa.jraft.ReplicatorGroup;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.ReplicatorType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Restarts the replicators of a Raft node, for which jraft has no API.
 *
 * @param node supplies null until the node has started
 * @param handover gives up leadership
 * @param emptyEntry proposes a no-op entry
 */
public record JRaftReplication(
    Supplier<@Nullable JRaftNode> node, Members members, Handover handover, Runnable emptyEntry)
    implements ReplicationControl {
  @Override
  public long lastMissingAt(MemberId id) {
    JRaftNode running = node.get();
    return running == null || running.followers().entriesMissingAt(id) == 0
        ? 0
        : running.progress().lastIndex();
  }

  @Override
  public boolean isResponding(MemberId id) {
    JRaftNode running = node.get();
    return running != null && running.followers().isResponding(id);
  }

  @Override
  public boolean isSendingSnapshot(MemberId id) {
    JRaftNode running = node.get();
    ThreadId replicator = running == null ? null : running.followers().replicatorOf(id);
    if (replicator == null) {
      return false;
    }
    // Only the open snapshot proves a transfer. The replicator's state is Probe after any failed
    // heartbeat, and can stay Snapshot forever after a late response has closed the snapshot.
    Replicator sender = Replicator.of(replicator);
    return sender.awaitsSnapshot() || sender.snapshotReader() != null;
  }

  @Override
  public boolean restart(MemberId id) {
    JRaftNode running = node.get();
    if (running == null || !running.followers().canLockReplicator(id)) {
      return false;
    }
    boolean isRestarted = restart(running.node(), running.peerId(id));
    if (isRestarted) {
      // Entries that the member received but had not acknowledged only commit with the next entry.
      emptyEntry.run();
    }
    return isRestarted;
  }

  /**
   * Holds the lock of the node, because otherwise a replicator could be started for an old term.
   */
  private static boolean restart(GuardedNode raft, PeerId peer) {
    ReplicatorGroup group = raft.replicatorGroup();
    raft.writeLock().lock();
    try {
      if (!raft.isLeader() || !group.contains(peer)) {
        return false;
      }
      boolean learns = raft.listLearners().contains(peer);
      ThreadId replicator = group.getReplicator(peer);
      Closure promotion = replicator == null ? null : Replicator.of(replicator).catchUpClosure();
      group.stopReplicator(peer);
      boolean isStarted =
          group.addReplicator(peer, learns ? ReplicatorType.Learner : ReplicatorType.Follower);
      if (promotion != null) {
        // A promotion is waiting for this member to catch up. jraft would wait forever for the old
        // replicator and allow no other configuration change.
        promotion.run(new Status(RaftError.ESTOP, "The replication was restarted."));
      }
      return isStarted;
    } finally {
      raft.writeLock().unlock();
    }
  }

  @Override
  public boolean transfer() {
    JRaftNode running = node.get();
    return running != null
        && running.isLeading()
        && handover.prepareAndWait(running).transferToAnyOf(members.voters());
  }
}
