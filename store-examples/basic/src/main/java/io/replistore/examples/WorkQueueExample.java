package io.replistore.examples;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.Optional;

/** A work queue: a worker crashes while it holds an item, and another one processes it. */
public final class WorkQueueExample {
  private WorkQueueExample() {}

  /** Prints which worker claims which item, and that each item is completed once. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      SharedQueue orders = store.coordination().queue("orders");
      orders.add("order 1");
      orders.add("order 2");

      Session dying = store.coordination().openSession();
      Claim first = dying.queue("orders").consumer().poll().orElseThrow();
      System.out.println("first worker has " + first.utf8());
      store.leases().revoke(dying.lease()); // simulates a crash and the expiry of the session

      try (QueueConsumer consumer = orders.consumer()) {
        while (workOn(store, consumer)) {
          System.out.println("left: " + orders.size());
        }
      }
      System.out.println("first worker wakes up, done: " + bill(store, first));
      System.out.println("bills: " + store.kv().range(KeyRange.prefix("/bills/")).count());
    }
  }

  /** Processes the next item; returns false if the queue is empty. */
  private static boolean workOn(ReplicatedStore store, QueueConsumer consumer) {
    Optional<Claim> next = consumer.poll(); // take(timeout) waits for one
    if (next.isEmpty()) {
      return false;
    }
    try (Claim claim = next.get()) { // an uncompleted item returns to the queue
      System.out.println("second worker has " + claim.utf8());
      return bill(store, claim);
    }
  }

  /** Does the work and completes the claim in one transaction. */
  private static boolean bill(ReplicatedStore store, Claim claim) {
    return store
        .txn()
        .when(claim.guard())
        .then(Op.put("/bills/" + claim.utf8(), "sent"))
        .then(claim.completion())
        .commit()
        .succeeded();
  }
}
