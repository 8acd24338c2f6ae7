package io.replistore.examples.shop;

import io.replistore.api.keyspace.KeySpaceView;
import java.util.List;
import java.util.Map;

/** Answers questions about the stock from memory. */
record Stock(KeySpaceView<String, Product> view) {
  List<String> soldOut() {
    return view.snapshot().map().entrySet().stream()
        .filter(product -> product.getValue().stock() <= 0)
        .map(Map.Entry::getKey)
        .toList();
  }
}
