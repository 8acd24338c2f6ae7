package io.replistore.raft.internal.io.jraft.node;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.disruptor.ExceptionHandler;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Stops a node when its proposal thread or apply thread throws, most likely because it is out of
 * memory. jraft only logs the exception: a leader would stay leader, with proposals that are
 * counted but in no log, and accept no more.
 */
record FailStop(GuardedNode node) implements ExceptionHandler<Object> {
  private static final Log log = Slf4jLog.of(FailStop.class);

  /** How long to wait for memory. */
  static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * Returns once the node has stopped, so that this thread does no more work for it. The apply
   * thread cannot wait for that because the node needs it; {@code RaftStateMachine} handles that
   * case itself.
   */
  @Override
  public void handleEventException(Throwable failure, long sequence, @Nullable Object event) {
    stop(node, failure);
  }

  /** Makes {@code node} step down and stop because of {@code failure}. Blocks on its lock. */
  static void stop(GuardedNode node, Throwable failure) {
    // The node notifies its member through the apply thread, which may be the one that failed.
    if (failure instanceof Error) {
      node.failures().record(failure);
    }
    stopNode(node, failure);
    if (failure instanceof Error) {
      node.failures().report(failure);
    }
  }

  /** As {@link #stop}, without a {@code failure} if the member has already stopped. */
  static void stopNode(GuardedNode node, @Nullable Throwable failure) {
    while (!isStopped(node, failure)) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Stops the node; returns whether there was enough memory for it. */
  private static boolean isStopped(GuardedNode node, @Nullable Throwable failure) {
    try {
      log.debug("a Raft node thread failed node={}", node.getNodeId(), failure);
      RaftException error = new RaftException(ErrorType.ERROR_TYPE_STATE_MACHINE);
      error.initCause(failure);
      error.setStatus(new Status(RaftError.ESTATEMACHINE, "one of its threads failed"));
      node.onError(error);
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }

  @Override
  public void handleOnStartException(Throwable failure) {
    log.error("a Raft node thread failed to start node={}", node.getNodeId(), failure);
  }

  @Override
  public void handleOnShutdownException(Throwable failure) {
    log.debug("a Raft node thread failed to shut down cleanly node={}", node.getNodeId(), failure);
  }
}
