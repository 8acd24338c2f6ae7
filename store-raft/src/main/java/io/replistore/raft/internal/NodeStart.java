package io.replistore.raft.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.jraft.JRaftNode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts a member's Raft node: on open, or after each bootstrap decision. */
final class NodeStart implements AutoCloseable {
  private final NodeWiring wiring;

  @GuardedBy("this")
  private @Nullable JRaftNode started;

  @GuardedBy("this")
  private boolean closed;

  NodeStart(NodeWiring wiring) {
    this.wiring = wiring;
  }

  /** Starts the node, unless the member has been closed. Blocks. */
  synchronized void run() {
    if (!closed) {
      JRaftNode node = wiring.start();
      started = node;
      wiring.connect(node);
    }
  }

  /**
   * Like {@link #run}, for a start in the background.
   *
   * @param onFailure receives the reason if the node cannot start
   */
  void runLater(Consumer<StoreException> onFailure) {
    try {
      run();
    } catch (StoreException e) {
      onFailure.accept(e);
    }
  }

  /**
   * Stops the node so that {@link #run} can start another. Blocks.
   *
   * @return whether it was running
   */
  synchronized boolean stop() {
    JRaftNode running = started;
    if (closed || running == null) {
      return false;
    }
    started = null;
    wiring.withdraw(running);
    return true;
  }

  /** Stops the node if it has started; returns when its files are closed. */
  @Override
  public synchronized void close() {
    closed = true;
    JRaftNode running = started;
    if (running != null) {
      wiring.end(running);
    }
  }
}
