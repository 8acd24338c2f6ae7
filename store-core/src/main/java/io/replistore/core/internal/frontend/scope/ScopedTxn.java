package io.replistore.core.internal.frontend.scope;

import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A transaction builder for the keys of a scope. */
final class ScopedTxn implements Txn {
  private final Txn txn;
  private final NamespacedRequests requests;
  private final NamespacedResponses responses;
  private final Restriction restriction;
  private boolean onlyReads = true;

  ScopedTxn(
      Txn txn,
      NamespacedRequests requests,
      NamespacedResponses responses,
      Restriction restriction) {
    this.txn = txn;
    this.requests = requests;
    this.responses = responses;
    this.restriction = restriction;
  }

  @Override
  public Txn when(Compare... compares) {
    txn.when(Stream.of(compares).map(requests::compare).toArray(Compare[]::new));
    return this;
  }

  @Override
  public Txn then(Op... ops) {
    txn.then(whole(ops));
    return this;
  }

  @Override
  public Txn orElse(Op... ops) {
    txn.orElse(whole(ops));
    return this;
  }

  private Op[] whole(Op... ops) {
    onlyReads &= TxnRequest.when().then(ops).onlyReads();
    return Stream.of(ops).map(requests::op).toArray(Op[]::new);
  }

  @Override
  public TxnResult commit(UnaryOperator<TxnOptions> options) {
    if (!onlyReads) {
      restriction.checkChange("txn");
    }
    return responses.of(() -> txn.commit(options), responses::txn);
  }
}
