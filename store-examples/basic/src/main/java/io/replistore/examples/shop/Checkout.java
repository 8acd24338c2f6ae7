package io.replistore.examples.shop;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import java.time.Duration;

/** Sells no more items than are in stock, and at most one for each order. */
record Checkout(ReplicatedStore store, KeySpace<String, Product> products) {
  /** Returns false if the product is sold out. An order is safe to repeat for a day. */
  boolean sell(String order, String id) {
    String receipt = "/orders/" + order;
    while (true) {
      Entry<String, Product> seen = products.get(id).orElseThrow();
      if (store.kv().get(receipt).exists()) {
        return true;
      }
      if (seen.value().stock() <= 0) {
        return false;
      }
      Product rest = new Product(seen.value().stock() - 1, seen.value().name());
      TxnResult sale =
          store
              .txn()
              .when(Compare.modRevision(products.keyOf(id)).isEqualTo(seen.modRevision()))
              .when(Compare.notExists(receipt))
              .then(Op.put(products.keyOf(id), products.valueOf(rest)))
              .then(Op.put(receipt, id, o -> o.ttl(Duration.ofDays(1))))
              .commit();
      if (sale.succeeded()) {
        return true;
      }
      // Another request came first, so read again.
    }
  }
}
