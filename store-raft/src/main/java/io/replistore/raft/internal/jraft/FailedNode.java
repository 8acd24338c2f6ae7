package io.replistore.raft.internal.jraft;

import io.replistore.raft.shaded.alipay.sofa.jraft.Node;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Scheduler;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RepeatedTimer;
import io.replistore.raft.shaded.disruptor.dsl.Disruptor;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a Raft node that could not start because its log or term is unreadable. jraft's shutdown
 * would hang in this case: it waits for components that were never created, and keeps the others
 * open, including the log's lock.
 */
final class FailedNode {
  private static final Logger log = LoggerFactory.getLogger(FailedNode.class);
  private static final List<String> TIMERS =
      List.of("electionTimer", "voteTimer", "stepDownTimer", "snapshotTimer");

  private FailedNode() {}

  /** Whether the node was initialized far enough for its own shutdown to work. */
  static boolean canShutDown(Node node) {
    return Internals.read(Internals.read(node, "fsmCaller"), "disruptor") != null;
  }

  /** Closes the parts that exist. */
  static void close(Node node) {
    for (String timer : TIMERS) {
      if (Internals.read(node, timer) instanceof RepeatedTimer running) {
        end(running::destroy);
      }
    }
    if (Internals.read(node, "timerManager") instanceof Scheduler scheduler) {
      end(scheduler::shutdown);
    }
    if (Internals.read(node, "applyDisruptor") instanceof Disruptor<?> disruptor) {
      end(disruptor::shutdown);
    }
    if (Internals.read(node, "logManager") instanceof LogManager manager
        && Internals.read(manager, "disruptor") != null) {
      end(() -> shutDown(manager));
    }
    if (Internals.read(node, "logStorage") instanceof RocksDBLogStorage storage
        && Internals.read(storage, "db") != null) {
      end(storage::shutdown);
    }
    if (Internals.read(node, "metaStorage") instanceof RaftMetaStorage storage) {
      end(storage::shutdown);
    }
  }

  private static void shutDown(LogManager manager) {
    manager.shutdown();
    try {
      manager.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void end(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      log.debug("cannot close a component of a Raft node that failed to start", e);
    }
  }
}
