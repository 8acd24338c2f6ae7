package io.replistore.examples.guide;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.InMemoryStore;
import java.util.Optional;

/** The snippets of transactions in docs/guide/key-value.md. */
public final class TransactionsGuide {
  private TransactionsGuide() {}

  /** Runs the snippets in the order of the page. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      putIfAbsent(store, "ann");
      putIfAbsent(store, "bob");
      System.out.println(increment(store, "/visits"));
    }
  }

  static void putIfAbsent(ReplicatedStore store, String name) {
    TxnResult result =
        store
            .txn()
            .when(Compare.notExists("/owner"))
            .then(Op.put("/owner", name))
            .orElse(Op.get("/owner"))
            .commit();
    if (!result.succeeded()) {
      KeyValue owner = result.range(0).keyValues().get(0);
      System.out.println("already owned by " + owner.valueUtf8());
    }
  }

  /** Adds 1 to the number at {@code key} with a compare-and-swap loop, and returns the sum. */
  public static long increment(ReplicatedStore store, String key) {
    while (true) {
      Optional<KeyValue> current = store.kv().get(key).find();
      long next = current.map(entry -> Long.parseLong(entry.valueUtf8())).orElse(0L) + 1;
      Revision seen = current.map(KeyValue::modRevision).orElse(Revision.ZERO);

      Compare unchanged = Compare.modRevision(key).isEqualTo(seen);
      if (store.txn().when(unchanged).then(Op.put(key, Long.toString(next))).commit().succeeded()) {
        return next;
      }
      // Another client wrote the key after the read: retry.
    }
  }
}
