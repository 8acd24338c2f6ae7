package io.replistore.raft.internal.io.transport.call;

import java.io.Serializable;

/**
 * Why a member rejected a request unread. Callers compare it with the values of the factory
 * methods, whose texts are part of the protocol.
 *
 * @param text what is sent
 */
public record CallRejection(String text) implements Serializable {
  /** The member's release does not know this message type. */
  public static CallRejection unknownType(int type) {
    return new CallRejection("unknown type " + type);
  }

  public static CallRejection isolated(String member) {
    return new CallRejection(
        "member " + member + " is isolated, because its data directory may be a copy");
  }
}
