package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.function.Consumer;

/** The consumer loop of docs/guide/recipes.md. */
public final class OrderWorker {
  private final Consumer<String> handler;

  /** Creates a worker that passes each order to {@code handler}, which must be idempotent. */
  public OrderWorker(Consumer<String> handler) {
    this.handler = handler;
  }

  /** Processes orders until the thread is interrupted or the store is closed. */
  public void run(ReplicatedStore store) throws InterruptedException {
    SharedQueue orders = store.coordination().queue("orders", o -> o.deliveriesMax(5));
    try (QueueConsumer consumer = orders.consumer()) {
      while (!Thread.interrupted()) {
        try {
          consumer.take(Duration.ofSeconds(10)).ifPresent(this::process);
        } catch (UnavailableException | IndeterminateException e) {
          Thread.sleep(1_000); // no leader, or a lost session; the consumer stays usable
        }
      }
    }
  }

  private void process(Claim claim) {
    try (claim) {
      try {
        handler.accept(claim.utf8());
      } catch (RuntimeException e) {
        System.err.println("delivery " + claim.deliveries() + " failed: " + e);
        claim.release(Duration.ofSeconds(1L << claim.deliveries())); // 2, 4, 8 and 16 s
        return;
      }
      claim.complete();
    }
  }
}
