package io.replistore.core.internal.engine;

import io.replistore.api.AsyncStore;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.core.internal.recipes.coordination.ReserveRules;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * The reserve for the clients of a gateway. A member cannot trust that a request comes from a
 * recipe, so {@link ReserveRules} checks each put. A transaction that could add application data
 * gets the ordinary quota.
 */
record ClientReserve(AsyncStore ordinary, AsyncStore reserve, AsyncLeases leases)
    implements AsyncStore {
  @Override
  public AsyncKeyValueStore kv() {
    return ordinary.kv();
  }

  @Override
  public CompletableFuture<TxnResult> txn(TxnRequest request, UnaryOperator<TxnOptions> options) {
    if (ReserveRules.addsNoData(request)) {
      return reserve.txn(request, options);
    }
    ReserveRules.Move move = ReserveRules.onlyMove(request);
    if (move == null) {
      return ordinary.txn(request, options);
    }
    return ordinary
        .kv()
        .get(move.source(), o -> o)
        .thenCompose(source ->
            source
                .find()
                .filter(entry -> entry.value().length() >= move.bytes())
                .map(entry -> reserve.txn(move.guarded(request, entry.modRevision()), options))
                .orElseGet(() -> ordinary.txn(request, options)));
  }
}
