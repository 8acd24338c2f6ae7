package io.replistore.examples.shop;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import java.util.List;

/** The products, by their ID. */
class Catalog {
  final KeySpace<String, Product> products;

  Catalog(ReplicatedStore store) {
    products = store.coordination().keySpace("/products/", Codec.utf8(), Product.CODEC);
  }

  /** Returns the products whose IDs follow {@code after}, which is "" for the first page. */
  List<Entry<String, Product>> page(String after, int size) {
    return products.entriesAfter(after, q -> q.limit(size)).entries();
  }
}
