package io.replistore.raft.internal.jraft;

import io.replistore.core.threads.Tasks;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** Gives proposals to a Raft node, in their order, until it is shut down. */
final class NodeInbox {
  private final GuardedNode node;

  /** Held by those who hand over tasks; {@link #close} waits for them. */
  private final ReadWriteLock open = new ReentrantReadWriteLock();

  /** Guarded by open. */
  private boolean isClosed;

  /** Null if the member has no thread of the network to itself. */
  private volatile @Nullable Executor network;

  NodeInbox(GuardedNode node) {
    this.node = node;
  }

  /** Has short entries appended by {@code network}, which would have to send them anyway. */
  void appendAtOnceBy(Executor network) {
    this.network = network;
  }

  /** Hands on {@code task}, whose closure tells what has become of it. Never blocks. */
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
      // Nobody is there to catch it, and a member may be waiting to be sent the entry.
      FailStop.stop(node, e);
    }
  }

  private void appendOrEnqueue(Task task) {
    if (!AppendAtOnce.attempt(node, task)) {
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

  private void unlessClosed(Task task, Runnable handOver) {
    open.readLock().lock();
    try {
      if (!isClosed) {
        handOver.run();
        return;
      }
    } finally {
      open.readLock().unlock();
    }
    task.getDone().run(new Status(RaftError.ENODESHUTDOWN, "Node is shutting down."));
  }

  /**
   * Must be called before the node is shut down. Afterwards the Raft implementation forgets that it
   * was, and fails if somebody who has been about to hand over a task does it only then.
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
