package io.replistore.core.internal.frontend;

import io.replistore.api.AsyncStore;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Leases;
import java.util.function.BiFunction;

/**
 * The requests of a {@link Backend}, in their blocking and asynchronous forms.
 *
 * @param committer commits a transaction, and blocks until the result is known
 */
public record StoreCalls(
    KeyValueStore kv,
    BiFunction<TxnRequest, TxnOptions, TxnResult> committer,
    Leases leases,
    AsyncStore async) {
  /** Begins a transaction. */
  public Txn txn() {
    return new TxnBuilder(committer);
  }
}
