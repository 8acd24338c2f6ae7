package io.replistore.examples.shop;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.kv.Op;

/** Publishes the products to reorder. Only the elected instance runs this. */
record Purchasing(ReplicatedStore store, Stock stock, String instance) implements LeaderHandler {
  @Override
  public void lead(Leadership leadership) throws Exception {
    System.out.println(instance + " leads");
    while (true) {
      String list = String.join(",", stock.soldOut());
      if (!list.equals(store.kv().get("/reorder").utf8())) {
        Op publish = Op.put("/reorder", list);
        if (!store.txn().when(leadership.guard()).then(publish).commit().succeeded()) {
          return; // the leadership is lost
        }
      }
      Thread.sleep(1_000); // interrupted when the leadership ends
    }
  }
}
