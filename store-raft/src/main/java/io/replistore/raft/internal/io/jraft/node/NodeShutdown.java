package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Scheduler;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RepeatedTimer;
import io.replistore.raft.shaded.disruptor.dsl.Disruptor;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Ends a Raft node, and waits until its files are closed. */
final class NodeShutdown {
  private static final Log log = Slf4jLog.of(NodeShutdown.class);
  private static final long JOIN_SECONDS_MAX = 30;

  private NodeShutdown() {}

  /** Whether the node was initialized far enough for its own shutdown to work. */
  static boolean canShutDown(NodeImpl node) {
    return node.fsmCaller() != null && node.fsmCaller().disruptor() != null;
  }

  /** Returns whether all queued writes and truncations of the log were worked off in time. */
  static boolean shutDown(NodeImpl node) {
    // The node shuts these threads down but does not wait for them.
    ExecutorService callbacks =
        node.getRpcService() instanceof AbstractClientService client ? client.rpcExecutor() : null;
    CountDownLatch ended = new CountDownLatch(1);
    node.shutdown(status -> ended.countDown());
    Deadline deadline = Deadline.inRealTime(Duration.ofSeconds(JOIN_SECONDS_MAX));
    boolean isDrained = false;
    boolean interrupted = false;
    boolean isOver = false;
    while (!isOver) {
      // An interrupt must not end the wait, because the caller then closes what the node still
      // uses.
      try {
        isOver = true;
        isDrained = ended.await(deadline.leftNanos(), TimeUnit.NANOSECONDS);
        if (!isDrained
            || (callbacks != null
                && !callbacks.awaitTermination(deadline.leftNanos(), TimeUnit.NANOSECONDS))) {
          log.error("the Raft node did not shut down in time node={}", node.getNodeId());
        }
      } catch (InterruptedException e) {
        interrupted = true;
        isOver = false;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return isDrained;
  }

  /**
   * Closes the existing parts of a node that could not start because its log or term is unreadable.
   * jraft's shutdown would hang in this case: it waits for components that were never created, and
   * keeps the others open, including the log's lock.
   */
  static void closeParts(NodeImpl node) {
    end(node.electionTimer(), RepeatedTimer::destroy);
    end(node.voteTimer(), RepeatedTimer::destroy);
    end(node.stepDownTimer(), RepeatedTimer::destroy);
    end(node.snapshotTimer(), RepeatedTimer::destroy);
    end(node.getTimerManager(), Scheduler::shutdown);
    end(node.applyDisruptor(), Disruptor::shutdown);
    if (node.logManager() != null && node.logManager().disruptor() != null) {
      end(node.logManager(), NodeShutdown::shutDownLog);
    }
    if (node.logStorage() instanceof RocksDBLogStorage storage && storage.db() != null) {
      end(storage, RocksDBLogStorage::shutdown);
    }
    end(node.metaStorage(), RaftMetaStorage::shutdown);
  }

  private static void shutDownLog(LogManager manager) {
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
