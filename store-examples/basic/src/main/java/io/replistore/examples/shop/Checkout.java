package io.replistore.examples.shop;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.stm.StmContext;
import java.time.Duration;

/** Sells no more items than are in stock, and at most one for each order. */
record Checkout(ReplicatedStore store, KeySpace<String, Product> products) {
  /** Returns false if the product is sold out. An order is safe to repeat for a day. */
  boolean sell(String order, String id) {
    return store.coordination().stm().call(tx -> sell(tx, order, id)).value();
  }

  private boolean sell(StmContext tx, String order, String id) {
    var receipts = store.coordination().keySpace("/orders/", Codec.utf8(), Codec.utf8());
    if (tx.get(receipts, order).isPresent()) {
      return true;
    }
    Product product = tx.get(products, id).orElseThrow();
    if (product.stock() <= 0) {
      return false;
    }
    tx.put(products, id, new Product(product.stock() - 1, product.name()));
    tx.put(receipts, order, id, o -> o.ttl(Duration.ofDays(1)));
    return true;
  }
}
