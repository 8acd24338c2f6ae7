package io.replistore.raft.internal.io.jraft.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** Submits proposals to a Raft node, in order, until the node is shut down. */
final class NodeInbox {
  private final GuardedNode node;

  /** Read-locked while submitting a task; {@link #close} waits for submitters. */
  private final ReadWriteLock open = new ReentrantReadWriteLock();

  @GuardedBy("open")
  private boolean isClosed;

  /** Null if the member has no dedicated network thread. */
  private volatile @Nullable Executor network;

  NodeInbox(GuardedNode node) {
    this.node = node;
  }

  /** Appends small entries on {@code network}, which has to send them anyway. */
  void setInlineAppend(Executor network) {
    this.network = network;
  }

  /** Submits {@code task}, whose closure receives the outcome. Never blocks. */
  void add(Task task) {
    Executor sender = network;
    if (sender == null || !Tasks.isTaken(sender, () -> addOnNetwork(task))) {
      unlessClosed(task, () -> enqueue(task));
    }
  }

  private void addOnNetwork(Task task) {
    try {
      unlessClosed(task, () -> appendOrEnqueue(task));
    } catch (RuntimeException | Error e) {
      // No caller would catch this failure, and a follower may be waiting for the entry.
      FailStop.stop(node, e);
    }
  }

  private void appendOrEnqueue(Task task) {
    if (!InlineAppend.attempt(node, task)) {
      enqueue(task);
    }
  }

  private void enqueue(Task task) {
    try {
      node.apply(task);
    } catch (IllegalStateException e) {
      // The node is shutting down, and has called the closure.
    }
  }

  private void unlessClosed(Task task, Runnable transfer) {
    open.readLock().lock();
    try {
      if (!isClosed) {
        transfer.run();
        return;
      }
    } finally {
      open.readLock().unlock();
    }
    task.getDone().run(new Status(RaftError.ENODESHUTDOWN, "Node is shutting down."));
  }

  /**
   * Must be called before the node is shut down. jraft clears its shutdown flag afterwards, and
   * fails if a racing thread submits a task at that point.
   */
  void close() {
    open.writeLock().lock();
    try {
      isClosed = true;
    } finally {
      open.writeLock().unlock();
    }
  }
}
