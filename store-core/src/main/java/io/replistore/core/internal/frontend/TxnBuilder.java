package io.replistore.core.internal.frontend;

import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Collects the parts of a transaction. */
public final class TxnBuilder implements Txn {
  private final BiFunction<TxnRequest, TxnOptions, TxnResult> commit;
  private final List<Compare> compares = new ArrayList<>();
  private final List<Op> success = new ArrayList<>();
  private final List<Op> failure = new ArrayList<>();

  public TxnBuilder(BiFunction<TxnRequest, TxnOptions, TxnResult> commit) {
    this.commit = commit;
  }

  @Override
  public Txn when(Compare... added) {
    compares.addAll(List.of(added));
    return this;
  }

  @Override
  public Txn then(Op... added) {
    success.addAll(List.of(added));
    return this;
  }

  @Override
  public Txn orElse(Op... added) {
    failure.addAll(List.of(added));
    return this;
  }

  @Override
  public TxnResult commit(UnaryOperator<TxnOptions> options) {
    return commit.apply(
        new TxnRequest(compares, success, failure), options.apply(TxnOptions.DEFAULT));
  }
}
