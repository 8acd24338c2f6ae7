package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import java.util.Optional;
import java.util.function.Consumer;

/** The worker and the redrive of docs/guide/queues.md. */
public final class OrderWorker {
  private OrderWorker() {}

  /** Passes each order to {@code ship}, which must be idempotent, until the result is closed. */
  public static QueueWorker start(ReplicatedStore store, Consumer<String> ship) {
    SharedQueue orders =
        store.coordination().queue("orders", o -> o.sizeMax(1_000).deliveriesMax(5));
    QueueWorker worker = orders.worker(claim -> ship.accept(claim.utf8()), o -> o.concurrency(8));
    return worker;
  }

  /** Returns the dead letters to {@code orders}. */
  public static void redrive(SharedQueue orders) {
    try (QueueConsumer dead = orders.deadLetters().consumer()) {
      for (long left = orders.deadLetters().size(); left > 0; left--) {
        Optional<Claim> next = dead.poll();
        if (next.isPresent()) {
          try (Claim claim = next.get()) {
            claim.deadLetter().ifPresent(System.out::println); // deliveries, time and last error
            claim.redrive();
          }
        }
      }
    }
  }
}
