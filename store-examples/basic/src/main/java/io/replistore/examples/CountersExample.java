package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

/** A shared counter, and IDs that are unique across members. */
public final class CountersExample {
  private CountersExample() {}

  /** Prints the counter, and the IDs that two members get. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      SharedCounter stock = store.coordination().counter("stock");
      stock.addAndGet(2);
      CounterValue seen = stock.get();
      System.out.println("sold, left: " + stock.decrementAndGet().value());
      // The counter changed after it was read, so the compare-and-set fails.
      System.out.println("set: " + stock.compareAndSet(seen, 100).swapped());

      // Each member has its own Sequence and reserves IDs in blocks, which leaves gaps.
      Sequence here = store.coordination().sequence("orders", o -> o.blockSize(10));
      Sequence there = store.coordination().sequence("orders", o -> o.blockSize(10));
      System.out.println("here: " + here.next() + ", there: " + there.next());
      System.out.println("here: " + here.next() + ", there: " + there.next());
    }
  }
}
