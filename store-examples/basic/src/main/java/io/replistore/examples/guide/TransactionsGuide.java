package io.replistore.examples.guide;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.InMemoryStore;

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

  /** Adds 1 to the number at {@code key}, and returns the sum. */
  public static long increment(ReplicatedStore store, String key) {
    Codec<Long> decimal = Codec.utf8().as(String::valueOf, Long::valueOf);
    KeySpace<String, Long> numbers = store.coordination().keySpace("", Codec.utf8(), decimal);
    return numbers.update(key, number -> number.orElse(0L) + 1);
  }
}
