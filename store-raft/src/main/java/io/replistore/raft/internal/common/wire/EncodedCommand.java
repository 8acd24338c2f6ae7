package io.replistore.raft.internal.common.wire;

import io.replistore.core.internal.engine.request.KeyTtls;
import io.replistore.core.internal.store.command.Command;

/**
 * A command on its way into the leader's log.
 *
 * @param bytes as written by {@link CommandCodec}
 * @param setsDeadlines whether the command may grant, renew or checkpoint a lease
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EncodedCommand(byte[] bytes, boolean setsDeadlines) {
  public static EncodedCommand of(Command command, byte[] bytes) {
    return new EncodedCommand(bytes, KeyTtls.setsDeadlines(command));
  }
}
