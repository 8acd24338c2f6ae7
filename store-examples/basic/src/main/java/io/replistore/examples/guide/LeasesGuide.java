package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.kv.GetResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.time.Instant;

/** The snippets of docs/guide/leases.md. */
public final class LeasesGuide {
  private LeasesGuide() {}

  /** Runs the snippets with a manual clock, which replaces waiting. */
  public static void main(String[] args) {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      expire(store, clock);
      refresh(store);
      hardDeadline(store);
      renew(store, clock);
      session(store, clock);
      safetyMargin(store);
    }
  }

  static void expire(ReplicatedStore store, ManualTicker clock) {
    store.kv().put("/tokens/ann", "secret", o -> o.ttl(Duration.ofSeconds(10)));

    clock.advance(Duration.ofSeconds(11));
    System.out.println(store.kv().get("/tokens/ann").exists()); // false
  }

  static void refresh(ReplicatedStore store) {
    store.kv().put("/carts/ann", "2 items", o -> o.ttl(Duration.ofMinutes(30)));
    store.kv().touch("/carts/ann", o -> o);
  }

  static void hardDeadline(ReplicatedStore store) {
    Duration lifetime = Duration.ofMinutes(15);
    store.kv().put("/resets/7f3a", Instant.now().plus(lifetime).toString(), o -> o.ttl(lifetime));

    GetResult token = store.kv().get("/resets/7f3a");
    boolean valid = token.exists() && Instant.now().isBefore(Instant.parse(token.utf8()));
    System.out.println(valid); // true
  }

  static void renew(ReplicatedStore store, ManualTicker clock) {
    LeaseId id = store.leases().grant(Duration.ofSeconds(10)).id();
    store.kv().put("/workers/a", "idle", o -> o.lease(id));

    clock.advance(Duration.ofSeconds(9));
    store.leases().keepAlive(id);
    System.out.println(store.leases().timeToLiveWithoutKeys(id).remaining()); // PT10S

    store.kv().put("/workers/a", "busy", o -> o.keepLease());
    store.leases().revoke(id);
    System.out.println(store.kv().get("/workers/a").exists()); // false
  }

  static void session(ReplicatedStore store, ManualTicker clock) {
    try (Session session = store.coordination().openSession(o -> o.ttl(Duration.ofSeconds(5)))) {
      session.onLost(reason -> System.out.println("session ended: " + reason));
      store.kv().put("/workers/b", "idle", o -> o.lease(session.lease()));

      clock.advance(Duration.ofMinutes(1));
      System.out.println(store.kv().get("/workers/b").exists()); // true
    } // revokes the lease, which deletes the key
  }

  static void safetyMargin(ReplicatedStore store) {
    Duration ttl = Duration.ofSeconds(20);
    Duration margin = Duration.ofSeconds(5);
    try (Session session = store.coordination().openSession(o -> o.ttl(ttl).safetyMargin(margin));
        HeldLock held = session.lock("export").lock(Duration.ofMinutes(1))) {
      for (int file = 0; file < 3; file++) {
        if (!held.isHeld()) {
          throw new IllegalStateException("lost the lock before file " + file);
        }
        System.out.println("exporting file " + file); // each step must take less than the margin
      }
    }
  }
}
