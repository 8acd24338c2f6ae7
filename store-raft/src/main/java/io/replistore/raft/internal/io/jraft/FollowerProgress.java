package io.replistore.raft.internal.io.jraft;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.io.jraft.fitness.Successor;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.Utils;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What a leader's replicators know about the other members. A node that does not lead has no
 * replicators. Only {@link #canLockReplicator} blocks.
 */
public final class FollowerProgress {
  /** Much longer than a replicator needs to send the entries in memory. */
  private static final long BUSY_MILLIS_MAX = 100;

  private final NodeImpl node;
  private final Members members;
  private final LongSupplier learnerTimeoutMillis;
  private final ToLongFunction<MemberId> delayNanos;

  public FollowerProgress(
      NodeImpl node,
      Members members,
      LongSupplier learnerTimeoutMillis,
      ToLongFunction<MemberId> delayNanos) {
    this.node = node;
    this.members = members;
    this.learnerTimeoutMillis = learnerTimeoutMillis;
    this.delayNanos = delayNanos;
  }

  public @Nullable ThreadId replicatorOf(MemberId id) {
    return replicatorOf(PeerIds.of(members, id));
  }

  private @Nullable ThreadId replicatorOf(PeerId peer) {
    return node.replicatorGroup().getReplicator(peer);
  }

  /** Whether {@code id} has responded within its timeout. */
  public boolean isResponding(MemberId id) {
    long timeoutMillis =
        members.learners().contains(id)
            ? learnerTimeoutMillis.getAsLong()
            : node.getOptions().getElectionTimeoutMs();
    return hasRespondedWithin(replicatorOf(id), timeoutMillis);
  }

  /** Like {@link #isResponding}, but allocates nothing. */
  public boolean isVoterResponding(PeerId voter) {
    return hasRespondedWithin(replicatorOf(voter), node.getOptions().getElectionTimeoutMs());
  }

  /** Whether a majority, which includes this member, has responded within {@code duration}. */
  public boolean hasQuorumWithin(Duration duration) {
    List<MemberId> voters = members.voters();
    long responding =
        voters.stream()
            .filter(id ->
                id.equals(members.self())
                    || hasRespondedWithin(replicatorOf(id), duration.toMillis()))
            .count();
    return responding > voters.size() / 2;
  }

  private static boolean hasRespondedWithin(@Nullable ThreadId replicator, long millis) {
    return replicator != null
        && Utils.monotonicMs() - Replicator.getLastRpcSendTimestamp(replicator) <= millis;
  }

  /** Whether {@code id} has confirmed that its log continues with this leader's. */
  public boolean hasMatched(MemberId id) {
    ThreadId replicator = replicatorOf(id);
    return replicator != null && Replicator.of(replicator).hasSucceeded();
  }

  /** The last entry that {@code peer} has acknowledged; 0 if unknown. */
  public long acknowledgedIndex(PeerId peer) {
    ThreadId replicator = replicatorOf(peer);
    boolean isKnown = replicator != null && Replicator.of(replicator).hasSucceeded();
    return isKnown ? Math.max(0, Replicator.getNextIndexUnsafe(replicator) - 1) : 0;
  }

  /** How many entries of this leader's log {@code id} has not acknowledged. */
  public long entriesMissingAt(MemberId id) {
    long acknowledged = acknowledgedIndex(PeerIds.of(members, id));
    return Math.max(0, node.logManager().getLastLogIndex() - acknowledged);
  }

  /** The {@code voters} that respond to this leader, best first. */
  public List<Successor> successors(List<MemberId> voters) {
    return voters.stream()
        .filter(id -> !id.equals(members.self()) && isResponding(id))
        .map(this::asSuccessor)
        .sorted(Successor.BEST_FIRST)
        .toList();
  }

  /** What this leader has last learned about {@code voter}. */
  public Successor asSuccessor(MemberId voter) {
    return new Successor(voter, delayNanos.applyAsLong(voter), entriesMissingAt(voter));
  }

  /** Whether a reachable follower still needs entries that the next snapshot would truncate. */
  public boolean isLogNeeded() {
    return members.others().stream().anyMatch(id -> isLogNeededBy(id) && isResponding(id));
  }

  /**
   * Like {@link #isLogNeeded}, for the voters, whether or not they respond. A voter that has not
   * responded to this leader yet may need any entry.
   */
  public boolean isLogNeededByAnyVoter() {
    return members.voters().stream()
        .filter(id -> !id.equals(members.self()))
        .anyMatch(id -> isLogNeededBy(id) || !hasMatched(id));
  }

  private boolean isLogNeededBy(MemberId id) {
    ThreadId replicator = replicatorOf(id);
    long cut = node.logManager().lastSnapshotId().getIndex();
    // Truncation goes up to the last snapshot, and sending an entry requires its predecessor.
    return replicator != null && cut > 0 && Replicator.getNextIndexUnsafe(replicator) <= cut + 1;
  }

  /** Whether {@code peer} responds to this leader, and needs a snapshot to catch up. */
  public boolean isSendingSnapshotTo(PeerId peer) {
    return isResponding(PeerIds.memberAt(peer)) && needsSnapshot(replicatorOf(peer));
  }

  /** Whether the log no longer has the entry that precedes the next entry for {@code id}. */
  public boolean needsSnapshot(MemberId id) {
    return needsSnapshot(replicatorOf(id));
  }

  private boolean needsSnapshot(@Nullable ThreadId replicator) {
    return replicator != null
        && Replicator.getNextIndexUnsafe(replicator) <= node.logManager().getFirstLogIndex();
  }

  /**
   * Whether a response from {@code id} can be handled without blocking: no thread is sending to the
   * follower and, unless this is a heartbeat response, the follower has been sent all entries and
   * the apply queue has space for what the response commits.
   */
  public boolean isFree(MemberId id, boolean isHeartbeat) {
    ThreadId replicator = replicatorOf(id);
    return replicator != null
        && !replicator.isLocked()
        && (isHeartbeat
            || (Replicator.of(replicator).waitId() >= 0
                && node.fsmCaller().hasAvailableCapacity(1)));
  }

  /**
   * Whether the replicator of {@code id} can be locked soon. A replicator that is reading old
   * entries from a stalled disk cannot, and any thread that needs the replicator stalls too, and
   * holds the node's lock while stopping the replicator or transferring leadership.
   */
  public boolean canLockReplicator(MemberId id) {
    ThreadId replicator = replicatorOf(id);
    try {
      if (replicator != null
          && replicator.mutex().tryLock(BUSY_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
        replicator.unlock();
        return true;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }
}
