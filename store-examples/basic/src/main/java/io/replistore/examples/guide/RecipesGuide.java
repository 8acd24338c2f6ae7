package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.kv.Op;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

/** The short snippets of the guide's pages on recipes; the others are in the example programs. */
public final class RecipesGuide {
  private RecipesGuide() {}

  /** Runs the snippets with a manual clock, so listeners run before each write returns. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      System.out.println(pay(store, store.coordination().queue("mails")));
      count(store);
      register(store);
    }
  }

  private static boolean pay(ReplicatedStore store, SharedQueue mails) {
    QueueAddition mail = mails.addition("order 7 is paid");
    return store
        .txn()
        .when(mail.guard())
        .then(Op.put("/orders/7", "paid"))
        .then(mail.operations())
        .commit()
        .succeeded(); // false if the queue may be full: retry with a new addition
  }

  private static void count(ReplicatedStore store) {
    long visits = store.coordination().counter("visits").incrementAndGet().value();

    Sequence orderIds = store.coordination().sequence("orders"); // reuse it: it holds a block
    long id = orderIds.next();
    System.out.println(visits + " " + id);
  }

  private static void register(ReplicatedStore store) {
    ServiceRegistry registry = store.coordination().registry("main");
    Registration registration = registry.register(ServiceInstance.of("orders", "10.0.0.1:8080"));

    System.out.println(registry.discover("orders").get(0).address()); // 10.0.0.1:8080
    registration.close();
  }
}
