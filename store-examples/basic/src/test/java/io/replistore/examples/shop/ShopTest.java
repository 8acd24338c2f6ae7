package io.replistore.examples.shop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ShopTest {
  private final ManualTicker clock = new ManualTicker();
  @AutoClose private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final Shop shop = new Shop(store, "a");

  @Test
  void sellsTheLastItemOnce() {
    shop.catalog.products.put("tea", new Product(1, "Green tea"));

    assertTrue(shop.checkout.sell("order-1", "tea"));
    assertTrue(shop.checkout.sell("order-1", "tea")); // a retry
    assertFalse(shop.checkout.sell("order-2", "tea"));
    assertEquals(List.of("tea"), shop.stock.soldOut());
  }

  @Test
  void forgetsAnOrderAfterADay() {
    shop.catalog.products.put("tea", new Product(1, "Green tea"));
    shop.checkout.sell("order-1", "tea");

    clock.advance(Duration.ofHours(25)); // no sleep

    assertFalse(store.kv().get("/orders/order-1").exists());
  }

  @Test
  void secondInstanceTakesOver() {
    try (Shop second = new Shop(store, "b")) {
      assertEquals(List.of("a", "b"), second.instances.list());

      shop.close();
      second.catalog.products.put("tea", new Product(0, "Green tea"));

      assertEquals(List.of("b"), second.instances.list());
      await().until(() -> "tea".equals(store.kv().get("/reorder").utf8()));
    }
  }
}
