package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.stm.Stm;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

/** Typed keys and values, and software transactional memory over them. */
public final class KeySpaceExample {
  private KeySpaceExample() {}

  /** Transfers money between two accounts and prints the balances. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      KeySpace<String, Long> accounts = openAndTransfer(store);
      accounts.stream().forEach(e -> System.out.println(e.key() + " has " + e.value()));

      Entry<String, Long> bob = accounts.get("bob").orElseThrow();
      System.out.println(
          "set: " + accounts.compareAndSet("bob", bob.modRevision(), 31L).isPresent());
      System.out.println(
          "set again: " + accounts.compareAndSet("bob", bob.modRevision(), 32L).isPresent());

      try (KeySpaceView<String, Long> view = accounts.view()) {
        System.out.println("the last: " + view.snapshot().map().lastEntry());
      }
    }
  }

  static KeySpace<String, Long> openAndTransfer(ReplicatedStore store) {
    KeySpace<String, Long> accounts =
        store.coordination().keySpace("/accounts/", Codec.utf8(), Codec.int64());
    accounts.put("alice", 100L);
    accounts.putIfAbsent("bob", 0L);

    Stm stm = store.coordination().stm();
    stm.run(tx -> {
      long alice = tx.get(accounts, "alice").orElseThrow();
      long bob = tx.get(accounts, "bob").orElseThrow();
      tx.put(accounts, "alice", alice - 30);
      tx.put(accounts, "bob", bob + 30);
    });
    return accounts;
  }
}
