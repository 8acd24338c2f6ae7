package io.replistore.raft.internal.io.transport;

import java.util.Optional;
import java.util.concurrent.Executor;

/** The connections of one member. */
public interface NetworkPort extends AutoCloseable {
  /**
   * Starts connecting, without blocking. {@code listener} is notified of the result unless this
   * port is closed first.
   */
  void connect(RemoteMember to, ConnectionListener listener);

  /**
   * Like {@link #connect}, but if the host has several IP addresses, tries only the one that last
   * worked. The others may drop packets, which would delay a refusal by the connect timeout.
   */
  default void probe(RemoteMember to, ConnectionListener listener) {
    connect(to, listener);
  }

  /**
   * The I/O thread of the connections, for non-blocking work. It rejects tasks once the port is
   * closed. Empty if members share the thread, in which case none may run its own work on it.
   */
  default Optional<Executor> ownThread() {
    return Optional.empty();
  }

  /** Closes all connections. When it returns, no listener is called any more. */
  @Override
  void close();
}
