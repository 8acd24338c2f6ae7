package io.replistore.examples.orders;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import org.springframework.stereotype.Component;

/** Moves orders from the queue to the outbox. A declined one is retried, and then a dead letter. */
@Component
class Payments {
  private final ReplicatedStore store;
  private final OrderFlags flags;
  private final Shipments shipments;
  private final Partners partners;

  Payments(ReplicatedStore store, OrderFlags flags, Shipments shipments, Partners partners) {
    this.store = store;
    this.flags = flags;
    this.shipments = shipments;
    this.partners = partners;
  }

  void charge(Claim claim) {
    Order order = Order.decode(claim.utf8());
    if (order.amount() > flags.amountMax()) {
      throw new IllegalStateException(
          "order " + order.id() + " is declined: its amount is above the flag amount-max");
    }
    partners.charge(order);
    store
        .txn()
        .when(claim.guard())
        .then(shipments.addition(order, claim.added()))
        .then(claim.completion())
        .commit();
  }
}
