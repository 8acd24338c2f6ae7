package io.replistore.core.internal.store.apply;

import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.memory.ByteBudget;
import io.replistore.core.internal.common.value.Outcome;
import java.util.List;

/**
 * Limits the total size of the responses in one batch. Many writes that also read a lot would
 * otherwise exhaust the heap of the responding member, and then of the next member that is tried.
 * Dropping a response does not affect the replicated state.
 */
final class BatchResponseLimit {
  private final ByteBudget budget;

  /** The first response always fits, even if it exceeds {@code bytesMax}. */
  BatchResponseLimit(long bytesMax) {
    this.budget = new ByteBudget(bytesMax);
  }

  /** Returns {@code outcome}, without its response if the response does not fit. */
  Outcome fit(Outcome outcome) {
    if (!(outcome instanceof Outcome.Done done)) {
      return outcome;
    }
    long size = size(done.result());
    return size == 0 || budget.tryReserve(size)
        ? outcome
        : new Outcome.ResponseLost(done.result().header());
  }

  private static long size(Result result) {
    if (!(result instanceof OpResult withData)) {
      return 0;
    }
    return switch (withData) {
      case PutResult(_, var previous) -> previous == null ? 0 : size(List.of(previous));
      case DeleteResult delete -> size(delete.previous());
      case RangeResult range -> size(range.keyValues());
      case TxnResult txn -> txn.results().stream().mapToLong(BatchResponseLimit::size).sum();
    };
  }

  private static long size(List<KeyValue> entries) {
    return entries.stream().mapToLong(entry -> entry.key().length() + entry.value().length()).sum();
  }
}
