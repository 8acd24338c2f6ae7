package io.replistore.core.testing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.KeyRange;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.store.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The writes and responses that are to be lost. Thread-safe. */
final class WriteFaults {
  @GuardedBy("this")
  private final List<Fault> waiting = new ArrayList<>();

  private record Fault(KeyRange keys, boolean isApplied) {}

  synchronized void add(KeyRange keys, boolean isApplied) {
    if (keys.isEmpty()) {
      throw new InvalidRangeException(keys.start(), keys.start());
    }
    waiting.add(new Fault(keys, isApplied));
  }

  /** Sends {@code proposal} to {@code writes}, unless the oldest matching fault loses it. */
  CompletableFuture<Outcome> propose(Proposal proposal, Proposer writes) {
    Fault fault = take(proposal.command().unconditional());
    if (fault == null) {
      return writes.propose(proposal);
    }
    // A member reports both faults alike, so the message must not reveal whether the write
    // happened.
    CompletableFuture<Outcome> unknown =
        CompletableFuture.failedFuture(
            new IndeterminateException(
                "the write was proposed, but timed out before its outcome was known"));
    return fault.isApplied() ? writes.propose(proposal).thenCompose(lost -> unknown) : unknown;
  }

  private synchronized @Nullable Fault take(Command command) {
    for (int i = 0; i < waiting.size(); i++) {
      KeyRange faulty = waiting.get(i).keys();
      if (written(command).anyMatch(keys -> !isOfRecipe(keys) && faulty.intersects(keys))) {
        return waiting.remove(i);
      }
    }
    return null;
  }

  /** Topics and configurations write their own keys through the application's store. */
  private static boolean isOfRecipe(KeyRange keys) {
    return RecipeKind.isOfAnyRecipe(keys.start());
  }

  private static Stream<KeyRange> written(Command command) {
    if (command instanceof Command.Put put) {
      return written(put.op());
    }
    if (command instanceof Command.Delete delete) {
      return written(delete.op());
    }
    return command instanceof Command.Txn txn ? written(Op.nested(txn.request())) : Stream.empty();
  }

  private static Stream<KeyRange> written(Op op) {
    return switch (op) {
      case Op.Put put -> Stream.of(KeyRange.single(put.key()));
      case Op.Delete delete -> Stream.of(delete.range());
      case Op.Nested(var txn) ->
          Stream.concat(txn.success().stream(), txn.failure().stream())
              .flatMap(WriteFaults::written);
      case Op.Range _ -> Stream.empty();
    };
  }

  /** Removes the faults that no write has matched, and returns their keys. */
  synchronized List<KeyRange> takeUnused() {
    List<KeyRange> keys = waiting.stream().map(Fault::keys).toList();
    waiting.clear();
    return keys;
  }
}
