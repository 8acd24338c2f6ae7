package io.replistore.core.internal.frontend.scope;

import io.replistore.api.error.StoreException;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.common.util.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Translates the whole keys in results and failures to the keys of a namespace, if there is one.
 */
record NamespacedResponses(KeyPrefix prefix) {
  /** Runs {@code call}, and converts its result or failure. */
  <T> T of(Supplier<T> call, UnaryOperator<T> own) {
    return prefix.isNone() ? call.get() : result(call, own, prefix::own);
  }

  /**
   * Runs {@code call}, and converts the result or failure of its future, or what the call itself
   * throws.
   */
  <T> CompletableFuture<T> later(Supplier<CompletableFuture<T>> call, UnaryOperator<T> own) {
    return prefix.isNone() ? call.get() : future(call, own, prefix::own);
  }

  PutResult put(PutResult result) {
    return new PutResult(result.header(), prefix.ownOrNull(result.previous()));
  }

  GetResult get(GetResult result) {
    return new GetResult(result.header(), prefix.ownOrNull(result.keyValue()));
  }

  RangeResult range(RangeResult result) {
    return new RangeResult(
        result.header(), prefix.own(result.keyValues()), result.more(), result.count());
  }

  DeleteResult delete(DeleteResult result) {
    return new DeleteResult(result.header(), result.deleted(), prefix.own(result.previous()));
  }

  /** Keeps only the keys inside the namespace. */
  LeaseStatus lease(LeaseStatus status) {
    return new LeaseStatus(
        status.header(),
        status.id(),
        status.granted(),
        status.remaining(),
        status.keys().stream().filter(prefix::isInside).map(prefix::own).toList());
  }

  TxnResult txn(TxnResult result) {
    return new TxnResult(
        result.header(),
        result.succeeded(),
        result.results().stream().map(this::operation).toList());
  }

  private OpResult operation(OpResult result) {
    return switch (result) {
      case PutResult put -> put(put);
      case RangeResult range -> range(range);
      case DeleteResult delete -> delete(delete);
      case TxnResult txn -> txn(txn);
    };
  }

  /** Runs {@code call}, and converts its result or failure. */
  static <T> T result(
      Supplier<T> call, UnaryOperator<T> response, UnaryOperator<StoreException> failure) {
    T given;
    try {
      given = call.get();
    } catch (StoreException e) {
      throw failure.apply(e);
    }
    return response.apply(given);
  }

  /**
   * Runs {@code call}, and converts the result or failure of its future, or what the call itself
   * throws.
   */
  static <T> CompletableFuture<T> future(
      Supplier<CompletableFuture<T>> call,
      UnaryOperator<T> response,
      UnaryOperator<StoreException> failure) {
    return result(call, UnaryOperator.identity(), failure)
        .handle((given, thrown) -> {
          if (thrown != null) {
            throw translated(thrown, failure);
          }
          return response.apply(given);
        });
  }

  private static RuntimeException translated(
      Throwable thrown, UnaryOperator<StoreException> failure) {
    Throwable cause = Futures.cause(thrown);
    return cause instanceof StoreException reported
        ? failure.apply(reported)
        : new CompletionException(cause);
  }
}
