package io.replistore.examples.shop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.IndeterminateException;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ShopTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  private final Shop shop = new Shop(store, "a");

  @AfterEach
  void closeShop() {
    shop.close();
  }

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

    test.clock().advance(Duration.ofHours(25)); // no sleep

    assertFalse(store.kv().get("/orders/order-1").exists());
  }

  @Test
  void sellsOnceIfTheResponseIsLost() {
    shop.catalog.products.put("tea", new Product(2, "Green tea"));
    test.loseNextResponse(KeyRange.prefix("/orders/"));

    assertThrows(IndeterminateException.class, () -> shop.checkout.sell("order-1", "tea"));
    assertTrue(shop.checkout.sell("order-1", "tea")); // the customer retries
    assertEquals(1, shop.catalog.products.get("tea").orElseThrow().value().stock());
  }

  @Test
  void secondInstanceReplacesACrashedLeader() {
    ReplicatedStore other = test.instance("b").store();
    try (Shop second = new Shop(other, "b")) {
      test.instance("a").crash();
      second.catalog.products.put("tea", new Product(0, "Green tea"));
      assertEquals(List.of("a", "b"), second.instances.list());
      test.clock().advance(Duration.ofSeconds(16)); // the leases of a expire

      assertEquals(List.of("b"), second.instances.list());
      await().until(() -> "tea".equals(other.kv().get("/reorder").utf8()));
    }
  }
}
