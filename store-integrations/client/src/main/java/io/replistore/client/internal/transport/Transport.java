package io.replistore.client.internal.transport;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The network. Its futures and callbacks complete on {@link #loop}, never during the call. */
public interface Transport extends AutoCloseable {
  Loop loop();

  /** The known addresses of {@code target}, which this refreshes. Fails while there are none. */
  CompletableFuture<List<Address>> resolve(Target target);

  /**
   * Creates a connection, which its first call opens.
   *
   * @param onLost called when it was open and no longer is
   */
  CompletableFuture<Connection> connect(Address address, Runnable onLost);

  @Override
  void close();
}
