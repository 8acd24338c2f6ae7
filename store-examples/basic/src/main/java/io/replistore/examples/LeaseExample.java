package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;

/** A lock that its holder loses when it stops renewing its lease. */
public final class LeaseExample {
  private static final String LOCK = "/lock/reports";
  private static final Duration TTL = Duration.ofSeconds(10);

  private LeaseExample() {}

  /** Prints who holds the lock. */
  public static void main(String[] args) {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      LeaseId first = store.leases().grant(TTL).id();
      LeaseId second = store.leases().grant(TTL.multipliedBy(3)).id();
      System.out.println("first locks: " + lock(store, "first", first));
      System.out.println("second locks: " + lock(store, "second", second));

      clock.advance(Duration.ofSeconds(9));
      store.leases().keepAlive(first);
      clock.advance(Duration.ofSeconds(9));
      System.out.println("renewed, held by: " + store.kv().get(LOCK).utf8());

      clock.advance(Duration.ofSeconds(2)); // 11 s after the last renewal
      System.out.println("not renewed, second locks: " + lock(store, "second", second));
      System.out.println("first can renew: " + isAlive(store, first));
    }
  }

  /** Acquires the lock if it is free. The key exists as long as the holder's lease. */
  private static boolean lock(ReplicatedStore store, String name, LeaseId lease) {
    return store
        .txn()
        .when(Compare.notExists(LOCK))
        .then(Op.put(LOCK, name, o -> o.lease(lease)))
        .commit()
        .succeeded();
  }

  private static boolean isAlive(ReplicatedStore store, LeaseId lease) {
    try {
      store.leases().keepAlive(lease);
      return true;
    } catch (LeaseNotFoundException e) {
      return false;
    }
  }
}
