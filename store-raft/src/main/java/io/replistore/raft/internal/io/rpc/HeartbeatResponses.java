package io.replistore.raft.internal.io.rpc;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.InvokeCallback;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a heartbeat rejection from being counted as a confirmation of the leader. In a ReadIndex
 * round, jraft uses one object for the responses of all members. Each response is stored there and
 * then read back, and another may overwrite it in between. So rejections are handled exclusively.
 */
final class HeartbeatResponses {
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  /** Whether no response has to wait for a rejection. */
  boolean isFree() {
    return !lock.isWriteLocked() && !lock.hasQueuedThreads();
  }

  /** Forwards a heartbeat response to {@code callback}. */
  InvokeCallback to(InvokeCallback callback) {
    return new InvokeCallback() {
      @Override
      public void complete(@Nullable Object answer, @Nullable Throwable failure) {
        boolean isRejection =
            answer instanceof AppendEntriesResponse response && !response.getSuccess();
        Lock turn = isRejection ? lock.writeLock() : lock.readLock();
        turn.lock();
        try {
          callback.complete(answer, failure);
        } finally {
          turn.unlock();
        }
      }

      @Override
      public Executor executor() {
        return callback.executor();
      }
    };
  }
}
