package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request that can be sent to several stores to compare the results.
 *
 * @param text the description for reports
 * @param call sends the request and returns the response in a comparable form
 * @param asTxn the equivalent transaction, if the request could have several errors at once
 */
record Request(String text, Function<OpenWatchers, JsonNode> call, @Nullable TxnRequest asTxn) {

  /** A request to the store with at most one possible error. */
  static Request ofStore(String text, Function<StoreUnderTest, JsonNode> call) {
    return new Request(text, watchers -> call.apply(watchers.store()), null);
  }

  /** A request to the store's open watchers. */
  static Request ofWatchers(String text, Function<OpenWatchers, JsonNode> call) {
    return new Request(text, call, null);
  }

  static Request of(Op.Put put) {
    return new Request(
        put.toString(),
        w -> ResponseWriter.put(w.store().put(put.key(), put.value(), put.options())),
        TxnRequest.when().then(put));
  }

  static Request of(Op.Range range) {
    return new Request(
        range.toString(),
        w -> ResponseWriter.range(w.store().range(range.range(), range.options())),
        TxnRequest.when().then(range));
  }

  static Request of(Op.Delete delete) {
    return ofStore(
        delete.toString(),
        store -> ResponseWriter.delete(store.delete(delete.range(), delete.options())));
  }

  static Request of(TxnRequest txn) {
    return new Request(txn.toString(), w -> ResponseWriter.txn(w.store().txn(txn)), txn);
  }

  /** Sends the request to the store that {@code watchers} are open on. */
  Outcome madeOf(OpenWatchers watchers) {
    try {
      return new Outcome(call.apply(watchers), null);
    } catch (StoreException e) {
      return new Outcome(null, e);
    }
  }

  /** Either a response or an error. */
  record Outcome(@Nullable JsonNode response, @Nullable StoreException error) {
    /** Whether both are the same response, or the same error with the same details. */
    boolean isSame(Outcome other) {
      return toString().equals(other.toString());
    }

    @Override
    public String toString() {
      return error == null ? String.valueOf(response) : error.toString();
    }
  }
}
