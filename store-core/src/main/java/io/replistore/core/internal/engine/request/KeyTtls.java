package io.replistore.core.internal.engine.request;

import io.replistore.api.kv.PutOptions;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.frontend.RequestValidator;
import io.replistore.core.internal.frontend.TxnPuts;
import io.replistore.core.internal.store.command.Command;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Prepares the puts with a TTL for the log, by applying this member's limits to the TTL. */
public record KeyTtls(RequestValidator validator, Proposer proposer) implements Proposer {

  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    Command command = proposal.command();
    if (firstTtl(command).isEmpty()) {
      return proposer.propose(proposal);
    }
    Command limited = map(command, put -> put.ttl().map(ttl -> put.ttl(granted(ttl))).orElse(put));
    return proposer.propose(proposal.withCommand(limited));
  }

  private Duration granted(Duration ttl) {
    return Duration.ofMillis(validator.leaseTtlMillis(ttl));
  }

  /** Whether {@code command} may grant, renew or checkpoint a lease. */
  public static boolean setsDeadlines(Command command) {
    return switch (command) {
      case Command.Conditional conditional -> setsDeadlines(conditional.write());
      case Command.Put _, Command.Txn _ -> firstTtl(command).isPresent();
      case Command.LeaseGrant _, Command.LeaseRenew _, Command.LeaseCheckpoint _ -> true;
      case Command.Delete _,
          Command.Compact _,
          Command.LeaseRevoke _,
          Command.LeaseExpire _,
          Command.LeaseTick _,
          Command.BeginMemberChange _,
          Command.SettleMemberChange _ ->
          false;
    };
  }

  private static Optional<Duration> firstTtl(Command command) {
    return switch (command) {
      case Command.Conditional conditional -> firstTtl(conditional.write());
      case Command.Put put -> put.op().options().ttl();
      case Command.Txn txn -> TxnPuts.firstTtl(txn.request());
      case Command.Delete _,
          Command.Compact _,
          Command.LeaseGrant _,
          Command.LeaseRevoke _,
          Command.LeaderCommand _ ->
          Optional.empty();
    };
  }

  /** {@code command} with {@code change} applied to the options of all its puts. */
  private static Command map(Command command, UnaryOperator<PutOptions> change) {
    return switch (command) {
      case Command.Conditional(var condition, var write) ->
          new Command.Conditional(condition, map(write, change));
      case Command.Put(var op, long quotaBytes) ->
          new Command.Put(TxnPuts.map(op, change), quotaBytes);
      case Command.Txn(var request, long responseBytesMax, long quotaBytes) ->
          new Command.Txn(TxnPuts.map(request, change), responseBytesMax, quotaBytes);
      case Command.Delete _,
          Command.Compact _,
          Command.LeaseGrant _,
          Command.LeaseRevoke _,
          Command.LeaderCommand _ ->
          command;
    };
  }
}
