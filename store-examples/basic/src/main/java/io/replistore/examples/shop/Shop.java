package io.replistore.examples.shop;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.LeaderWorker;

/** One instance of the application. */
class Shop implements AutoCloseable {
  final Catalog catalog;
  final Checkout checkout;
  final Stock stock;
  final Instances instances;
  private final EphemeralKey registration;
  private final LeaderWorker purchasing;

  Shop(ReplicatedStore store, String name) {
    catalog = new Catalog(store);
    checkout = new Checkout(store, catalog.products);
    stock = new Stock(catalog.products.view());
    instances = new Instances(store);
    registration = instances.register(name);
    purchasing =
        store.coordination().election("purchasing").worker(new Purchasing(store, stock, name));
  }

  @Override
  public void close() {
    purchasing.close();
    registration.close();
    stock.view().close();
  }
}
