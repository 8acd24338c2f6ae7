package io.replistore.raft.internal.io.rpc;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.EncodedCommand;
import io.replistore.raft.internal.common.wire.OutcomeCodec;
import io.replistore.raft.internal.io.rpc.PeerService.Sender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Handles the commands that followers forward to the leader.
 *
 * @param proposer proposes encoded commands, and returns an outcome for each
 * @param admission the rejection of a command for which the voters have no space
 */
public record ForwardedWrites(
    BiFunction<List<EncodedCommand>, Duration, List<CompletableFuture<Outcome>>> proposer,
    Function<Command, Optional<Exception>> admission) {
  /** The size limit for a batch of responses; a single response may be larger. */
  private static final long RESPONSES_BYTES_MAX = 1 << 20;

  /** A holder class, because the first encoded error loads all exception types. */
  private static final class TooLong {
    static final byte[] RESPONSE =
        PeerService.encode(
            null, new IndeterminateException("the response is too large for its batch"));
  }

  public CompletableFuture<Outcome> propose(byte[] command, Sender sender) {
    return proposeAdmitted(List.of(command), sender).getFirst();
  }

  public CompletableFuture<List<byte[]>> proposeAll(List<byte[]> commands, Sender sender) {
    List<CompletableFuture<byte[]>> responses =
        proposeAdmitted(commands, sender).stream()
            .map(outcome -> outcome.thenApply(OutcomeCodec::encode).handle(PeerService::encode))
            .toList();
    return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> bounded(responses));
  }

  private List<CompletableFuture<Outcome>> proposeAdmitted(List<byte[]> commands, Sender sender) {
    // Validate all first, so that an error for the message applies to every command.
    List<EncodedCommand> admitted = new ArrayList<>();
    Map<Integer, Exception> rejected = new TreeMap<>();
    for (byte[] bytes : commands) {
      Command command = decodeOrdinary(bytes);
      int position = admitted.size() + rejected.size();
      admission
          .apply(command)
          .ifPresentOrElse(
              full -> rejected.put(position, full),
              () -> admitted.add(EncodedCommand.of(command, bytes)));
    }
    List<CompletableFuture<Outcome>> outcomes =
        new ArrayList<>(proposer.apply(admitted, sender.timeout()));
    rejected.forEach(
        (position, full) -> outcomes.add(position, CompletableFuture.failedFuture(full)));
    return outcomes;
  }

  /**
   * The responses that fit into one message. A command whose response does not fit is retried
   * alone, and the state machine then returns its original outcome.
   */
  private static List<byte[]> bounded(List<CompletableFuture<byte[]>> responses) {
    List<byte[]> bounded = new ArrayList<>();
    long bytes = 0;
    for (CompletableFuture<byte[]> future : responses) {
      byte[] response = future.join();
      boolean fits = bytes == 0 || bytes + response.length <= RESPONSES_BYTES_MAX;
      bounded.add(fits ? response : TooLong.RESPONSE);
      bytes += fits ? response.length : 0;
    }
    return bounded;
  }

  /**
   * An undecodable command must not enter the log, where it would stop every member. Membership
   * changes are only proposed by the leader itself, which protects the quorum.
   */
  private static Command decodeOrdinary(byte[] bytes) {
    CommandCodec.Proposed proposed = CommandCodec.decode(bytes);
    if (changesMembers(proposed.command())) {
      throw new UnavailableException("membership changes cannot be forwarded as commands");
    }
    if (proposed.requestId() == null) {
      throw new UnavailableException("a forwarded command must have a request ID");
    }
    return proposed.command();
  }

  private static boolean changesMembers(Command command) {
    return switch (command) {
      case Command.BeginMemberChange _, Command.SettleMemberChange _ -> true;
      case Command.ClientWrite _,
          Command.LeaseExpire _,
          Command.LeaseCheckpoint _,
          Command.LeaseRenew _,
          Command.LeaseTick _ ->
          false;
    };
  }
}
