package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Scheduler;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RepeatedTimer;
import io.replistore.raft.shaded.disruptor.dsl.Disruptor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Closes a Raft node that could not start because its log or term is unreadable. jraft's shutdown
 * would hang in this case: it waits for components that were never created, and keeps the others
 * open, including the log's lock.
 */
final class FailedNode {
  private static final Log log = Slf4jLog.of(FailedNode.class);

  private FailedNode() {}

  /** Whether the node was initialized far enough for its own shutdown to work. */
  static boolean canShutDown(NodeImpl node) {
    return node.fsmCaller() != null && node.fsmCaller().disruptor() != null;
  }

  /** Closes the parts that exist. */
  static void close(NodeImpl node) {
    end(node.electionTimer(), RepeatedTimer::destroy);
    end(node.voteTimer(), RepeatedTimer::destroy);
    end(node.stepDownTimer(), RepeatedTimer::destroy);
    end(node.snapshotTimer(), RepeatedTimer::destroy);
    end(node.getTimerManager(), Scheduler::shutdown);
    end(node.applyDisruptor(), Disruptor::shutdown);
    if (node.logManager() != null && node.logManager().disruptor() != null) {
      end(node.logManager(), FailedNode::shutDown);
    }
    if (node.logStorage() instanceof RocksDBLogStorage storage && storage.db() != null) {
      end(storage, RocksDBLogStorage::shutdown);
    }
    end(node.metaStorage(), RaftMetaStorage::shutdown);
  }

  private static void shutDown(LogManager manager) {
    manager.shutdown();
    try {
      manager.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static <T> void end(@Nullable T component, Consumer<T> close) {
    try {
      if (component != null) {
        close.accept(component);
      }
    } catch (RuntimeException e) {
      log.debug("cannot close a component of a Raft node that failed to start", e);
    }
  }
}
