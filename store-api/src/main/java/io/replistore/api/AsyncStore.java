package io.replistore.api;

import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.AsyncLeases;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * The asynchronous API of {@link ReplicatedStore}: calls return futures instead of blocking.
 *
 * <p>If an argument is invalid, the call itself throws immediately. Every other failure completes
 * the future with the {@link io.replistore.api.error.StoreException} that the blocking call would
 * throw (as the cause, where {@link CompletableFuture} wraps it). Cancelling a future does not
 * withdraw the request, which may still be executed. Futures complete in no particular order.
 *
 * <p><b>Threads.</b> A future may complete on one of the store's callback threads, which then runs
 * its dependent actions. Up to 256 blocked callback threads are replaced; run an action that blocks
 * for long on your own executor ({@code thenApplyAsync}). If 50,000 completed futures are waiting
 * for a thread, further requests are rejected with {@link
 * io.replistore.api.error.OverloadedException}.
 *
 * <pre>{@code
 * store.async().kv().put("a", "1")
 *     .thenAccept(result -> System.out.println(result.revision()));
 * }</pre>
 */
public interface AsyncStore {
  /** Returns the calls that put, read and delete keys, and compact their history. */
  AsyncKeyValueStore kv();

  /**
   * Commits a transaction with the default options; see {@link #txn(TxnRequest, UnaryOperator)}.
   */
  default CompletableFuture<TxnResult> txn(TxnRequest request) {
    return txn(request, o -> o);
  }

  /** Commits a transaction; see {@link io.replistore.api.kv.Txn#commit(UnaryOperator)}. */
  CompletableFuture<TxnResult> txn(TxnRequest request, UnaryOperator<TxnOptions> options);

  /** Returns the calls that grant, renew and revoke leases. */
  AsyncLeases leases();
}
