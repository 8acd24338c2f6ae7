package io.replistore.core.internal.recipes;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.util.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A store that can lose the outcomes of write transactions. */
public final class LossyStore {
  private final ReplicatedStore store;
  private final Supplier<Fate> fates;
  private final List<Txn> delayed = new ArrayList<>();

  /** What happens to a transaction. */
  public enum Fate {
    /** It is applied, and the response arrives. */
    RESPONDED,
    /** It is applied, but the response is lost. */
    RESPONSE_LOST,
    /** It is never applied, and the outcome is unknown. */
    REQUEST_LOST,
    /**
     * It is applied after the next transaction or by {@link #deliver}, and the outcome is unknown.
     */
    DELAYED
  }

  public LossyStore(ReplicatedStore store, Supplier<Fate> fates) {
    this.store = store;
    this.fates = fates;
  }

  /** Applies the delayed transactions. */
  public void deliver() {
    List<Txn> late = List.copyOf(delayed);
    delayed.clear();
    late.forEach(Txn::commit);
  }

  private TxnResult commit(Txn txn, boolean onlyReads, UnaryOperator<TxnOptions> options) {
    Fate fate = onlyReads ? Fate.RESPONDED : fates.get();
    switch (fate) {
      case RESPONDED:
        TxnResult result = txn.commit(options);
        deliver();
        return result;
      case RESPONSE_LOST:
        txn.commit(options);
        break;
      case DELAYED:
        delayed.add(txn);
        break;
      default:
        break;
    }
    throw new IndeterminateException("lost on purpose: " + fate);
  }

  /** The store with these losses. */
  public ReplicatedStore view() {
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            switch (method.getName()) {
              case "txn" -> new LossyTxn(store.txn());
              case "async" -> async();
              default -> Proxies.call(store, method, args);
            });
  }

  private AsyncStore async() {
    return Proxies.of(
        AsyncStore.class,
        store.async(),
        (method, args) ->
            method.getName().equals("txn") && args[0] instanceof TxnRequest request
                ? Futures.of(() -> CompletableFuture.completedFuture(commit(request)))
                : Proxies.call(store.async(), method, args));
  }

  private TxnResult commit(TxnRequest request) {
    return new LossyTxn(store.txn())
        .when(request.compares().toArray(Compare[]::new))
        .then(request.success().toArray(Op[]::new))
        .orElse(request.failure().toArray(Op[]::new))
        .commit();
  }

  private final class LossyTxn implements Txn {
    private final Txn txn;
    private boolean onlyReads = true;

    LossyTxn(Txn txn) {
      this.txn = txn;
    }

    @Override
    public Txn when(Compare... compares) {
      txn.when(compares);
      return this;
    }

    @Override
    public Txn then(Op... ops) {
      txn.then(ops);
      onlyReads &= TxnRequest.when().then(ops).onlyReads();
      return this;
    }

    @Override
    public Txn orElse(Op... ops) {
      txn.orElse(ops);
      onlyReads &= TxnRequest.when().orElse(ops).onlyReads();
      return this;
    }

    @Override
    public TxnResult commit(UnaryOperator<TxnOptions> options) {
      return LossyStore.this.commit(txn, onlyReads, options);
    }
  }
}
