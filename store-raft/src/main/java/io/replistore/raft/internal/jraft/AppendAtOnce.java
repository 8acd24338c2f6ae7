package io.replistore.raft.internal.jraft;

import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcUtils;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.disruptor.RingBuffer;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;

/**
 * Appends a proposal to the log of a leader and sends it to the others, all on the present thread.
 * The Raft implementation has one thread that appends, which wakes another one for each member.
 */
public final class AppendAtOnce {
  /**
   * The longest entry or message that the thread of the network works on. Others take more time to
   * be copied than threads take to wake up.
   */
  public static final int BYTES_MAX = 64 << 10;

  private AppendAtOnce() {}

  /**
   * Appends and sends {@code task}, unless that would wait for somebody, or overtake a task in the
   * queue of {@code node}.
   *
   * @return whether the node has got the task, so that its closure will be called
   */
  static boolean attempt(GuardedNode node, Task task) {
    if (task.getData().remaining() > BYTES_MAX
        || hasQueuedTasks(node)
        || !(Internals.read(node, "writeLock") instanceof Lock lock && lock.tryLock())) {
      return false;
    }
    List<ThreadId> waiting = List.of();
    try {
      waiting = node.replicators().stream().filter(AppendAtOnce::takeOverWaking).toList();
      NodeTasks.execute(node, task);
    } catch (RuntimeException | Error e) {
      // Before anybody else gets the lock: the entry may have been counted, and be in no log.
      FailStop.stop(node, e);
    } finally {
      lock.unlock();
    }
    waiting.forEach(AppendAtOnce::wake);
    return true;
  }

  private static boolean hasQueuedTasks(GuardedNode node) {
    return !(Internals.read(node, "applyQueue") instanceof RingBuffer<?> queue
        && queue.hasAvailableCapacity(queue.getBufferSize()));
  }

  /** Whether {@code replicator} has sent all there is, and the log does not wake it any more. */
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
      Future<?> unused = RpcUtils.runInThread(() -> Replicator.wake(replicator));
    }
  }

  /** Does not wait: whoever has {@code replicator} may be reading old entries from the disk. */
  private static boolean tryLock(ThreadId replicator) {
    return Internals.read(replicator, "lock") instanceof Lock lock && lock.tryLock();
  }
}
