package io.replistore.raft.internal.data.snapshot;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the leader's snapshot when a follower fails to copy it. A corrupt snapshot would be
 * rejected forever, so this member then transfers leadership, and the next leader sends its own.
 */
public final class RejectedSnapshots implements Replicator.ReplicatorStateListener {
  private static final Log log = Slf4jLog.of(RejectedSnapshots.class);

  private final NodeImpl node;
  private final Predicate<PeerId> isSending;
  private final SnapshotReads reads;
  private final BooleanSupplier transfer;

  /** Held by the one check that runs. */
  private final ReentrantLock checking = new ReentrantLock();

  /** The last index of the snapshot that was read. */
  @GuardedBy("checking")
  private long readIndex;

  @GuardedBy("checking")
  private boolean isDamaged;

  RejectedSnapshots(
      NodeImpl node, Predicate<PeerId> isSending, SnapshotReads reads, BooleanSupplier transfer) {
    this.node = node;
    this.isSending = isSending;
    this.reads = reads;
    this.transfer = transfer;
  }

  /** Listens to {@code started}; {@code transfer} returns whether a leadership transfer started. */
  public static void follow(JRaftNode started, SnapshotReads reads, BooleanSupplier transfer) {
    NodeImpl node = started.node();
    node.addReplicatorStateListener(
        new RejectedSnapshots(node, started.followers()::isSendingSnapshotTo, reads, transfer));
  }

  /** Called for all replication failures; an unreachable follower also causes EINTERNAL. */
  @Override
  public void onError(PeerId peer, Status status) {
    if (status.getRaftError() == RaftError.EINTERNAL && isSending.test(peer)) {
      try {
        reads.executor().execute(this::checkUnlessChecking);
      } catch (RejectedExecutionException | OutOfMemoryError e) {
        log.debug("snapshot verification deferred until the next rejection", e);
      }
    }
  }

  /** Verification is slow and shares its threads. Skipping is safe: the rejection will recur. */
  private void checkUnlessChecking() {
    if (checking.tryLock()) {
      try {
        check();
      } finally {
        checking.unlock();
      }
    }
  }

  @GuardedBy("checking")
  private void check() {
    if (node.snapshotExecutor() != null) {
      read(node.snapshotExecutor().getSnapshotStorage().open());
    }
    if (isDamaged) {
      boolean _ = transfer.getAsBoolean();
    }
  }

  /**
   * Verifies each snapshot only once, because a follower with a full disk also keeps rejecting it.
   */
  @GuardedBy("checking")
  private void read(@Nullable SnapshotReader sent) {
    if (sent == null) {
      return;
    }
    try (sent) {
      SnapshotMeta meta = sent.load();
      if (meta != null && meta.getLastIncludedIndex() != readIndex) {
        readIndex = meta.getLastIncludedIndex();
        isDamaged = false;
        reads.verify(sent);
      }
    } catch (IOException | StoreException e) {
      isDamaged = true;
      log.error(
          "the snapshot sent to a follower is corrupt; transferring leadership node={}",
          node.getNodeId(),
          e);
    }
  }

  @Override
  public void onCreated(PeerId peer) {
    // Nothing was sent yet.
  }

  @Override
  public void onDestroyed(PeerId peer) {
    // Nothing is sent any more.
  }
}
