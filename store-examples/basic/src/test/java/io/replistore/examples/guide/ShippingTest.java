package io.replistore.examples.guide;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ShippingTest {
  private final ManualTicker clock = new ManualTicker();
  @AutoClose private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final SharedQueue orders = Shipping.orders(store);

  @Test
  void shipsAnOrder() {
    List<String> shipped = new CopyOnWriteArrayList<>();
    try (QueueWorker worker = Shipping.start(store, shipped::add)) {
      orders.add("order-1");
      await().until(() -> orders.size() == 0);
    }
    assertEquals(List.of("order-1"), shipped);
  }

  @Test
  void badOrderBecomesADeadLetter() {
    Consumer<String> failing =
        order -> {
          throw new IllegalArgumentException("no address");
        };
    try (QueueWorker worker = Shipping.start(store, failing)) {
      orders.add("order-2");
      await().until(() -> deadLettersAfter(Duration.ofSeconds(10)) == 1);
    }
  }

  private long deadLettersAfter(Duration backoff) {
    clock.advance(backoff);
    return orders.deadLetters().size();
  }
}
