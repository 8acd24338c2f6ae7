package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.Optional;

/** Leader election among application nodes, with a failover. */
public final class LeaderElectionExample {
  private LeaderElectionExample() {}

  /** Prints each change of leader, and which writes succeed. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      store
          .coordination()
          .election("billing")
          .observe(leader ->
              System.out.println("leader: " + leader.map(l -> l.value().utf8()).orElse("none")));
      Node a = new Node("node-a", store);
      Node b = new Node("node-b", store);
      a.bill("/invoices/1");

      Leadership before = a.leadership();
      store.leases().revoke(a.session.lease()); // simulates a crash of node-a
      b.bill("/invoices/2");
      System.out.println("node-a wakes up, may bill: " + write(store, before, "/invoices/2"));
    }
  }

  /** A fenced write: it succeeds only if the leadership is still held when it is applied. */
  private static boolean write(ReplicatedStore store, Leadership leadership, String key) {
    return store.txn().when(leadership.guard()).then(Op.put(key, "billed")).commit().succeeded();
  }

  private static final class Node implements CandidateListener {
    private final String name;
    private final ReplicatedStore store;
    private final Session session;
    private volatile Optional<Leadership> leadership = Optional.empty();

    Node(String name, ReplicatedStore store) {
      this.name = name;
      this.store = store;
      this.session = store.coordination().openSession();
      session.election("billing").join(name, this);
    }

    @Override
    public void onElected(Leadership won) {
      leadership = Optional.of(won);
      System.out.println(name + " takes over");
    }

    @Override
    public void onRevoked(LossReason reason) {
      System.out.println(name + " lost leadership: " + reason);
    }

    Leadership leadership() {
      return leadership.orElseThrow();
    }

    void bill(String key) {
      System.out.println(name + " bills " + key + ": " + write(store, leadership(), key));
    }
  }
}
