package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;

/** Runs each job on one scheduler, and fences a scheduler that lost its lock while paused. */
public final class JobSchedulerExample {
  private JobSchedulerExample() {}

  /** Prints who ran what. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      System.out.println("a runs monday: " + runOnce(store, "monday", "a"));
      System.out.println("b runs monday: " + runOnce(store, "monday", "b"));
      pausedForTooLong(store);
    }
  }

  /** Runs the job of {@code day}, unless it has already run. */
  private static boolean runOnce(ReplicatedStore store, String day, String who) {
    FencedLock lock = store.coordination().lock("jobs/nightly");
    try (HeldLock held = lock.lock(Duration.ofSeconds(5))) {
      String done = "/jobs/nightly/" + day;
      return !store.kv().get(done).exists()
          && store.txn().when(held.guard()).then(Op.put(done, who)).commit().succeeded();
    }
  }

  private static void pausedForTooLong(ReplicatedStore store) {
    Session session = store.coordination().openSession(o -> o.ttl(Duration.ofSeconds(5)));
    HeldLock held = session.lock("jobs/nightly").lock(Duration.ofSeconds(5));
    held.onLost(reason -> System.out.println("a has lost the lock: " + reason));

    store.leases().revoke(session.lease()); // simulates the expiry of the session
    System.out.println("b runs tuesday: " + runOnce(store, "tuesday", "b"));

    boolean written =
        store
            .txn()
            .when(held.guard())
            .then(Op.put("/jobs/nightly/tuesday", "a"))
            .commit()
            .succeeded();
    System.out.println("a wakes up, may write: " + written);
    System.out.println("tuesday was run by " + store.kv().get("/jobs/nightly/tuesday").utf8());
  }
}
