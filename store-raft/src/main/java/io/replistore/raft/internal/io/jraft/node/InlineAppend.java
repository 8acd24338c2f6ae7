package io.replistore.raft.internal.io.jraft.node;

import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcUtils;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.disruptor.RingBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Appends a proposal to the leader's log and sends it to the followers, all on the current thread.
 * jraft would append on one thread, which then wakes another thread per follower.
 */
public final class InlineAppend {
  /**
   * The largest entry or message that is processed on the network thread. Larger entries take
   * longer to copy than a thread takes to wake up.
   */
  public static final int BYTES_MAX = 64 << 10;

  private InlineAppend() {}

  /**
   * Appends and sends {@code task}, unless that would block or overtake a task in the queue of
   * {@code node}.
   *
   * @return whether the node accepted the task, so that its closure will be called
   */
  static boolean attempt(GuardedNode node, Task task) {
    if (task.getData().remaining() > BYTES_MAX
        || hasQueuedTasks(node)
        || !node.writeLock().tryLock()) {
      return false;
    }
    List<ThreadId> waiting = new ArrayList<>();
    try {
      for (ThreadId replicator : node.replicatorIds()) {
        if (takeOverWaking(replicator)) {
          waiting.add(replicator);
        }
      }
      node.appendNow(task);
    } catch (RuntimeException | Error e) {
      // Stop before releasing the lock: the entry may have been counted without being in the log.
      FailStop.stop(node, e);
    } finally {
      node.writeLock().unlock();
    }
    waiting.forEach(InlineAppend::wake);
    return true;
  }

  private static boolean hasQueuedTasks(GuardedNode node) {
    RingBuffer<?> queue = node.applyQueue();
    return queue == null || !queue.hasAvailableCapacity(queue.getBufferSize());
  }

  /**
   * Whether {@code replicator} has sent all entries and the log will no longer wake the replicator.
   */
  private static boolean takeOverWaking(ThreadId replicator) {
    if (!tryLock(replicator)) {
      return false;
    }
    try {
      return Replicator.takeOverWaking(replicator);
    } finally {
      replicator.unlock();
    }
  }

  private static void wake(ThreadId replicator) {
    if (tryLock(replicator)) {
      Replicator.wakeAndUnlock(replicator);
    } else {
      var _ = RpcUtils.runInThread(() -> Replicator.wake(replicator));
    }
  }

  /** Does not block, because the lock holder may be reading old entries from disk. */
  private static boolean tryLock(ThreadId replicator) {
    return replicator.mutex().tryLock();
  }
}
