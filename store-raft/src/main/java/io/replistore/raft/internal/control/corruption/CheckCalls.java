package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.wire.CheckCodec.Message;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends the messages of the corruption check. */
final class CheckCalls {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  private final MemberContext context;
  private final Function<Message, byte[]> local;

  /** {@code local} handles the messages that this member sends to itself. */
  CheckCalls(MemberContext context, Function<Message, byte[]> local) {
    this.context = context;
    this.local = local;
  }

  /** Never throws. */
  CompletableFuture<byte[]> send(MemberId target, Message message) {
    try {
      if (target.equals(context.members().self())) {
        return CompletableFuture.completedFuture(local.apply(message));
      }
      return context.calls().call(target, PeerCall.CORRUPTION_CHECK, message, CALL_TIMEOUT);
    } catch (RuntimeException | Error e) {
      // Also when briefly out of memory: a poll that never completes would end all checks.
      return CompletableFuture.failedFuture(e);
    }
  }
}
