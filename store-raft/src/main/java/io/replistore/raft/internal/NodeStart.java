package io.replistore.raft.internal;

import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.jraft.JRaftNode;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Starts a member's Raft node: on open, or after each bootstrap decision. */
final class NodeStart implements AutoCloseable {
  private final Supplier<JRaftNode> start;
  private final Consumer<JRaftNode> onStarted;
  private final Consumer<JRaftNode> stop;
  private final Consumer<JRaftNode> end;

  // Guarded by this.
  private @Nullable JRaftNode started;
  private boolean closed;

  /**
   * A starter that has not run yet.
   *
   * @param start starts the node
   * @param onStarted wires the node to the other components
   * @param stop stops the node, so that another one can start
   * @param end stops the node for good
   */
  NodeStart(
      Supplier<JRaftNode> start,
      Consumer<JRaftNode> onStarted,
      Consumer<JRaftNode> stop,
      Consumer<JRaftNode> end) {
    this.stop = stop;
    this.start = start;
    this.onStarted = onStarted;
    this.end = end;
  }

  /** Starts the node, unless the member has been closed. Blocks. */
  synchronized void run() {
    if (!closed) {
      JRaftNode node = start.get();
      started = node;
      onStarted.accept(node);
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
    stop.accept(running);
    return true;
  }

  /** Stops the node if it has started; returns when its files are closed. */
  @Override
  public synchronized void close() {
    closed = true;
    JRaftNode running = started;
    if (running != null) {
      end.accept(running);
    }
  }
}
