package io.replistore.core.internal.engine;

import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.request.RequestProposer;
import io.replistore.core.internal.frontend.BlockingCalls;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.TxnReads;
import io.replistore.core.internal.recipes.runtime.StoreIdentity;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Commits transactions: read-only ones against the local state, all others through the log. Only
 * the former wait for {@code notOlderThan}, because a new log entry follows every revision that
 * exists.
 */
final class TxnCommitter {
  private final LocalReader reader;
  private final RequestProposer requests;
  private final StoreIdentity store;
  private final Duration defaultTimeout;

  TxnCommitter(
      LocalReader reader, RequestProposer requests, StoreIdentity store, Duration defaultTimeout) {
    this.reader = reader;
    this.requests = requests;
    this.store = store;
    this.defaultTimeout = defaultTimeout;
  }

  TxnResult commit(TxnRequest given, TxnOptions options) {
    Duration timeout = options.timeout().orElse(defaultTimeout);
    if (requests.validator().needsCluster(given, store)) {
      BlockingCalls.forRead(reader.whenReady(ReadConsistency.LINEARIZABLE, timeout), timeout);
    }
    TxnRequest request = requests.validator().checkTxn(given, store);
    if (request.onlyReads()) {
      return reader
          .timings()
          .measure(
              Operation.TXN,
              () -> {
                BlockingCalls.forRead(whenReady(request, options, timeout), timeout);
                return reader.txn(request);
              });
    }
    return BlockingCalls.forWrite(requests.txn(request, options), TxnResult.class);
  }

  CompletableFuture<TxnResult> commitAsync(
      TxnRequest given, TxnOptions options, Callbacks callbacks) {
    if (!requests.validator().needsCluster(given, store)) {
      return checkAndSend(given, options, callbacks);
    }
    Duration timeout = options.timeout().orElse(defaultTimeout);
    return callbacks
        .after(() -> reader.whenReady(ReadConsistency.LINEARIZABLE, timeout), _ -> given)
        .thenCompose(request -> checkAndSend(request, options, callbacks));
  }

  private CompletableFuture<TxnResult> checkAndSend(
      TxnRequest given, TxnOptions options, Callbacks callbacks) {
    TxnRequest request = requests.validator().checkTxn(given, store);
    if (request.onlyReads()) {
      Duration timeout = options.timeout().orElse(defaultTimeout);
      return reader
          .timings()
          .measureLater(
              Operation.TXN,
              () ->
                  callbacks.afterUsing(
                      () -> whenReady(request, options, timeout),
                      (ready, use) -> reader.txn(request, use)));
    }
    return callbacks.afterWrite(() -> requests.txn(request, options), TxnResult.class);
  }

  private CompletableFuture<Void> whenReady(
      TxnRequest request, TxnOptions options, Duration timeout) {
    return reader.whenReady(options.consistency(), TxnReads.notOlderThan(request), timeout);
  }
}
