package io.replistore.raft.internal.jraft;

import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.disruptor.RingBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;

/**
 * Appends a proposal to the log of a leader and sends it to the others, all on the present thread.
 * The Raft implementation has one thread that appends, which wakes another one for each member.
 */
final class DirectAppend {
  /** Longer entries take more time to be copied than threads take to wake up. */
  static final int BYTES_MAX = 64 << 10;

  private DirectAppend() {}

  /**
   * Does it, unless it would have to wait for somebody or overtake a task in the queue of the node.
   *
   * @param lock the one that whoever changes {@code node} holds
   * @return whether the node has got {@code task}, so that its closure will be called
   */
  static boolean tryAppend(GuardedNode node, Lock lock, Task task) {
    if (task.getData().remaining() > BYTES_MAX || hasQueuedTasks(node) || !lock.tryLock()) {
      return false;
    }
    List<ThreadId> waiting = new ArrayList<>();
    try {
      for (ThreadId replicator : node.replicators()) {
        if (Replicator.takeOverWaking(replicator)) {
          waiting.add(replicator);
        }
      }
      NodeTasks.execute(node, task);
    } catch (RuntimeException | Error e) {
      // Before anybody else gets the lock: the entry may have been counted, and be in no log.
      FailStop.stop(node, e);
    } finally {
      lock.unlock();
    }
    waiting.forEach(Replicator::wake);
    return true;
  }

  private static boolean hasQueuedTasks(GuardedNode node) {
    return !(Internals.read(node, "applyQueue") instanceof RingBuffer<?> queue
        && queue.hasAvailableCapacity(queue.getBufferSize()));
  }
}
