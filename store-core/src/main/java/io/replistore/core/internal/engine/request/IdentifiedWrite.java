package io.replistore.core.internal.engine.request;

import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.WriteId;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Proposes a write under the ID that its caller has chosen.
 *
 * @param history identifies this member's log; 0 while that is unknown
 */
record IdentifiedWrite(Proposer proposer, WriteId id, LongSupplier history) implements Proposer {
  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    // A restore keeps the effect of a write, but not its outcome.
    if (id.history() == 0 || id.history() != history.getAsLong()) {
      return CompletableFuture.failedFuture(
          new UnavailableException(
              "the write's ID is of another cluster; this attempt was not applied"));
    }
    Command command = proposal.command();
    return proposer
        .propose(new Proposal(command, requestId(command), proposal.timeout()))
        .thenApply(IdentifiedWrite::known);
  }

  /**
   * The same for all attempts, because the response to a duplicate grant is built from its command.
   */
  LeaseId leaseId() {
    long mixed =
        id.request().getMostSignificantBits() * 0x9E3779B97F4A7C15L
            + id.request().getLeastSignificantBits();
    return LeaseId.of(Math.max(1, mixed & Long.MAX_VALUE));
  }

  /** Includes the kind, because apply cannot replay an outcome for a command of another kind. */
  private RequestId requestId(Command command) {
    // These numbers must be the same in all releases.
    int kind =
        switch (command.unconditional()) {
          case Command.Put _ -> 0;
          case Command.Delete _ -> 1;
          case Command.Txn _ -> 2;
          case Command.Compact _ -> 3;
          case Command.LeaseGrant _ -> 4;
          case Command.LeaseRevoke _ -> 5;
          case Command.Conditional _, Command.LeaderCommand _ ->
              throw new IllegalArgumentException(
                  "not a client's write: " + command.getClass().getSimpleName());
        };
    // No member's own counter reaches 2⁶².
    long sequence =
        ((8L + kind) << 59) | (id.request().getLeastSignificantBits() & ((1L << 59) - 1));
    return new RequestId(id.request().getMostSignificantBits(), sequence, id.afterIndex());
  }

  private static Outcome known(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Done _, Outcome.Rejected _ -> outcome;
      case Outcome.ResponseLost lost -> throw lost.failure();
      case Outcome.Forgotten _ ->
          throw new UnavailableException(
              "the write's ID is older than the deduplication history; this attempt was not applied");
    };
  }
}
