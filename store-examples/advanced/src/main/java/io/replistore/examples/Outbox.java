package io.replistore.examples;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.kv.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Fills the outbox that {@link OutboxWorker}s drain, and checks their work. */
final class Outbox {
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ReplicatedStore store;
  private final PartitionGroup group;
  private int added;

  Outbox(ReplicatedStore store) {
    this.store = store;
    group = store.coordination().partitions("outbox", 12);
  }

  /** The owner of each partition, with its fencing token. */
  Map<Integer, PartitionOwner> owners() {
    return group.owners();
  }

  /** Adds enough items that the instances are still working during the next step. */
  void addItems() {
    List<Op> puts = new ArrayList<>();
    while (puts.size() < 100) {
      String order = "order-" + added++;
      puts.add(Op.put("/outbox/" + group.partitionOf(order) + "/" + order, order));
    }
    store.txn().then(puts).commit();
  }

  void awaitOwners(String step, String expected) throws InterruptedException {
    await(expected, () -> partitionsByOwner().toString());
    System.out.println(step + ": " + expected);
  }

  private Map<String, Long> partitionsByOwner() {
    return group.owners().values().stream()
        .collect(groupingBy(owner -> owner.value().utf8(), TreeMap::new, counting()));
  }

  private static <T> void await(T expected, Supplier<T> actual) throws InterruptedException {
    long begin = System.nanoTime();
    while (!expected.equals(actual.get())) {
      if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
        throw new IllegalStateException("expected " + expected + ", but found " + actual.get());
      }
      Thread.sleep(100);
    }
  }

  /** Waits until the outbox is empty, and checks that each item was committed once. */
  void verify() throws InterruptedException {
    await(0L, () -> store.kv().range(KeyRange.prefix("/outbox/")).count());
    // The version of a key counts its puts, so a second commit of an item would show there.
    List<KeyValue> sent = store.kv().range(KeyRange.prefix("/sent/")).keyValues();
    int lost = added - sent.size();
    long twice = sent.stream().filter(item -> item.version() > 1).count();
    System.out.println(added + " items, lost: " + lost + ", committed twice: " + twice);
    if (lost != 0 || twice != 0) {
      throw new IllegalStateException("the outbox was not drained exactly once");
    }
  }
}
