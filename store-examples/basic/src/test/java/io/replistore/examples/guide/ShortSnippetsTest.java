package io.replistore.examples.guide;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Runs the snippets of the README and the guides that are no class of their own. */
class ShortSnippetsTest {
  @AutoClose private final ReplicatedStore store = InMemoryStore.create();

  @Test
  void sixOperations() {
    // Watch
    store.watch().prefix("/live/", signal -> signal.events().forEach(System.out::println));

    // Put and get
    store.kv().put("/config/rate", "100");
    KeyValue rate = store.kv().get("/config/rate").find().orElseThrow();

    // Range
    List<KeyValue> config = store.kv().range(KeyRange.prefix("/config/")).keyValues();

    // Transaction: compare-and-swap
    Compare unchanged = Compare.modRevision("/config/rate").isEqualTo(rate.modRevision());
    TxnResult swap = store.txn().when(unchanged).then(Op.put("/config/rate", "200")).commit();
    System.out.println(swap.succeeded()); // false if another writer came first

    // Lease: the watch prints this put, and the key's deletion 10 s later
    Lease lease = store.leases().grant(Duration.ofSeconds(10));
    store.kv().put("/live/a", "up", o -> o.lease(lease.id()));

    assertEquals("100", rate.valueUtf8());
    assertEquals(List.of(rate), config);
    assertTrue(swap.succeeded());
    assertEquals("200", store.kv().get("/config/rate").utf8());
    assertEquals(lease.id(), store.kv().get("/live/a").find().orElseThrow().lease());
  }

  @Test
  void leaderWrites() {
    LeaderHandler plan =
        leadership -> {
          Op write = Op.put("/plan", "latest");
          while (store.txn().when(leadership.guard()).then(write).commit().succeeded()) {
            Thread.sleep(1_000); // interrupted when the leadership ends
          }
        };
    LeaderWorker worker = store.coordination().election("planner").worker(plan);

    await().until(() -> store.kv().get("/plan").exists());
    worker.close();
    assertTrue(store.coordination().election("planner").leader().isEmpty());
  }

  @Test
  void configurationFollowsAChange() {
    ConfigView<Integer> rate =
        store.coordination().config("/config/", values -> values.integer("rate", 100));
    rate.addListener(now -> System.out.println("new rate: " + now.value()));
    rate.change(edit -> edit.put("rate", "200")); // reaches every instance

    await().until(() -> rate.value() == 200);
  }

  @Test
  void handlerCompletesInItsTransaction() {
    QueueHandler invoice =
        claim -> {
          Op work = Op.put("/invoices/" + claim.utf8(), "sent");
          store.txn().when(claim.guard()).then(work).then(claim.completion()).commit();
        };

    SharedQueue orders = Shipping.orders(store);
    try (QueueWorker worker = orders.worker(invoice)) {
      orders.add("7");
      await().until(() -> orders.size() == 0);
    }
    assertEquals("sent", store.kv().get("/invoices/7").utf8());
  }
}
