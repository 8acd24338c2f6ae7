package io.replistore.raft.internal.transport;

import java.util.Optional;
import java.util.concurrent.Executor;

/** The connections of one member. */
public interface NetworkPort extends AutoCloseable {
  /**
   * Begins to connect, without blocking. {@code listener} is told whether that has succeeded,
   * unless this port is closed before.
   */
  void connect(RemoteMember to, ConnectionListener listener);

  /**
   * The thread that reads and writes the connections, for work that never waits. It refuses tasks
   * when the port is closed. Empty if members share it, so that none may do its own work there.
   */
  default Optional<Executor> ownThread() {
    return Optional.empty();
  }

  /** Closes all connections. When it returns, no listener is called any more. */
  @Override
  void close();
}
