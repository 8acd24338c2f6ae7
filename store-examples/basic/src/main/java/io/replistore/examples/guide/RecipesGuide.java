package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.kv.Op;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;

/** The short snippets of the guide's pages on recipes; the others are in the example programs. */
public final class RecipesGuide {
  private RecipesGuide() {}

  /** Runs the snippets with a manual clock, so listeners run before each write returns. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      elect(store);
      queue(store);
      System.out.println(pay(store, store.coordination().queue("mails")));
      count(store);
      configure(store);
      register(store);
    }
  }

  private static void elect(ReplicatedStore store) {
    CandidateListener listener =
        new CandidateListener() {
          @Override
          public void onElected(Leadership leadership) {
            System.out.println("elected"); // start the leader's work
          }

          @Override
          public void onRevoked(LossReason reason) {
            System.out.println("revoked"); // stop it, and wait until it has stopped
          }
        };
    Candidacy candidacy =
        store
            .coordination()
            .election("billing")
            .join("node-a", listener, o -> o.handOverTimeout(Duration.ofSeconds(30)));
    candidacy.withdraw().join();
  }

  private static void queue(ReplicatedStore store) {
    SharedQueue orders = store.coordination().queue("orders", o -> o.sizeMax(1_000));
    orders.add("order-1");

    try (QueueConsumer consumer = orders.consumer();
        Claim claim = consumer.take(Duration.ofSeconds(10)).orElseThrow()) {
      store
          .txn()
          .when(claim.guard())
          .then(Op.put("/invoices/" + claim.utf8(), "sent"))
          .then(claim.completion())
          .commit();
    } // closing a claim that was not completed returns the item to the queue
    System.out.println(store.kv().get("/invoices/order-1").utf8() + ", left: " + orders.size());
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

  private static void configure(ReplicatedStore store) {
    ConfigReader<Integer> reader = values -> values.integer("rate", 100);
    try (ConfigView<Integer> rate = store.coordination().config("/config/", reader)) {
      System.out.println(rate.value()); // 100, the default
      System.out.println(rate.change(edit -> edit.put("rate", "200")).value()); // 200
    }
  }

  private static void register(ReplicatedStore store) {
    ServiceRegistry registry = store.coordination().registry("main");
    Registration registration = registry.register(ServiceInstance.of("orders", "10.0.0.1:8080"));

    System.out.println(registry.discover("orders").get(0).address()); // 10.0.0.1:8080
    registration.close();
  }
}
