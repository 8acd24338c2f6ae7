package io.replistore.raft.internal.io.transport.call;

import java.util.concurrent.Executor;

/** Handles the requests of other members. */
public interface RequestHandler {
  /**
   * Handles a request immediately on the network thread, which must never block. This saves a
   * context switch.
   *
   * @return false if it was not handled and must go to {@link #executorOf}
   */
  default boolean handleInline(int type, byte[] body, Reply reply) {
    return false;
  }

  /** The executor on which a request is handled. Must be fast, and tolerate invalid requests. */
  Executor executorOf(int type, byte[] body);

  /**
   * Whether the requests of this type from one connection must be handled one after the other, in
   * their order.
   */
  boolean isOrdered(int type);

  /** Handles a request, which may be invalid. May block. */
  void handle(int type, byte[] body, Reply reply);

  /**
   * Sends the result of a request. Only the first call counts. Does nothing if the connection was
   * closed.
   */
  interface Reply {
    /** The name that the requester has stated in its handshake. */
    String requester();

    void respond(int type, byte[] body);

    /** Rejects the request unread, for {@code reason}. */
    void reject(String reason);
  }
}
