package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;

/** Commits prebuilt transaction requests. */
public final class Txns {
  private Txns() {}

  /** Commits {@code request} on the caller's thread. */
  public static TxnResult commit(RecipeStore store, TxnRequest request) {
    return commit(store, request, RequestTimeouts.DEFAULT);
  }

  /** Commits {@code request} with the timeout from {@code timing}. */
  public static TxnResult commit(RecipeStore store, TxnRequest request, RequestTimeouts timing) {
    return store
        .txn()
        .when(request.compares().toArray(Compare[]::new))
        .then(request.success().toArray(Op[]::new))
        .orElse(request.failure().toArray(Op[]::new))
        .commit(o -> timing.next().map(o::timeout).orElse(o));
  }
}
