package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import java.net.ConnectException;
import java.util.function.Consumer;

/** Ships the orders that any instance has added. */
class Shipping {
  static SharedQueue orders(ReplicatedStore store) {
    return store.coordination().queue("orders", o -> o.sizeMax(1_000).deliveriesMax(5));
  }

  static QueueWorker start(ReplicatedStore store, Consumer<String> carrier) {
    return orders(store)
        .worker(
            claim -> carrier.accept(claim.utf8()),
            o -> o.concurrency(8).outage(e -> e instanceof ConnectException));
  }
}
