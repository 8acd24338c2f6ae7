package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A put, a watch, a transaction and a lease, on an in-memory store. */
public class Quickstart {
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      // Put and get. Every write creates a revision.
      Revision written = store.kv().put("/config/rate", "100").revision();
      System.out.println("rate: " + store.kv().get("/config/rate").utf8());

      // Transaction: compare-and-swap.
      Compare unchanged = Compare.modRevision("/config/rate").isEqualTo(written);
      TxnResult swap = store.txn().when(unchanged).then(Op.put("/config/rate", "200")).commit();
      System.out.println("swapped: " + swap.succeeded());

      // Lease: the key is deleted when its TTL expires.
      Lease lease = store.leases().grant(Duration.ofSeconds(2));
      store.kv().put("/live/a", "up", o -> o.lease(lease.id()));

      // Watch: replay from the first write, and wait for that deletion.
      CompletableFuture<Event> deletion = new CompletableFuture<>();
      WatchListener listener = signal -> signal.events().forEach(deletion::complete);
      store.watch().prefix("/live/", o -> o.from(written).withoutPuts(), listener);
      System.out.println("expired: " + deletion.join().key().utf8());
    }
  }
}
