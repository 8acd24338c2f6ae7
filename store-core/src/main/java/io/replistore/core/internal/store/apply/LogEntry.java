package io.replistore.core.internal.store.apply;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A command with its position in the log.
 *
 * @param index the log index. Indexes increase, except that the commands of one entry share an
 *     index; each such command has a request ID
 * @param term the term in which the command was proposed
 * @param command the command
 * @param requestId the command's identity for deduplication; null if the command is proposed at
 *     most once
 * @param awaited whether a caller on this member waits for the response; if not, no response is
 *     built. The flag affects neither the state nor whether the command is rejected
 * @param timeNanos the replicated clock when the leader appended the entry; empty if the leader had
 *     not started the clock
 * @param responder the member that the response's header names; null for this member
 */
public record LogEntry(
    long index,
    long term,
    Command command,
    @Nullable RequestId requestId,
    boolean awaited,
    OptionalLong timeNanos,
    @Nullable MemberId responder) {

  /** An entry whose response names this member. */
  public LogEntry(
      long index,
      long term,
      Command command,
      @Nullable RequestId requestId,
      boolean awaited,
      OptionalLong timeNanos) {
    this(index, term, command, requestId, awaited, timeNanos, null);
  }

  MemberId responderOr(MemberId self) {
    return responder == null ? self : responder;
  }

  /** An entry without a time. */
  public LogEntry(
      long index, long term, Command command, @Nullable RequestId requestId, boolean awaited) {
    this(index, term, command, requestId, awaited, OptionalLong.empty());
  }

  /** An entry whose command is proposed once at most. */
  public LogEntry(long index, long term, Command command, boolean awaited) {
    this(index, term, command, null, awaited);
  }
}
