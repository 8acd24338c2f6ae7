package io.replistore.raft.internal.io.transport.call;

import io.replistore.raft.internal.io.transport.RemoteMember;
import java.util.Optional;

/**
 * Resolves members to addresses, and learns from connection attempts. Any thread; must not block.
 */
@FunctionalInterface
public interface AddressBook {
  /** The next address to try for {@code member}, with the expected name; empty if unknown. */
  Optional<RemoteMember> find(String member);

  /** Called when {@code member} was reached at the address that was tried. */
  default void onReached(String member, RemoteMember there) {}

  /** Called when {@code member} was not reached at the address that was tried. */
  default void onMissed(String member, RemoteMember there) {}

  /** Called before a connection is closed because it may lead to a namesake of {@code member}. */
  default void onSuspected(String member, RemoteMember there) {}
}
