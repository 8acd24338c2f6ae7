package io.replistore.simulator.campaign.workload;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Large values, large revisions and many leases at once. Their history fills a tiny quota within
 * seconds. A slow watcher still receives whole revisions in order, and a read-only view agrees.
 */
final class BulkWorkload extends RecipeWorkload {
  private static final String PREFIX = "/bulk/";
  private static final int KEYS = 30;
  private static final int LEASES = 5;

  private int written;

  BulkWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  boolean runsOnClients() {
    return false;
  }

  @Override
  void start(ReplicatedStore store) {
    own(store, watchSlowly(store.readOnly()));
    repeat(1_200, () -> store.kv().put("/large", "v".repeat(random.nextInt(12_000))));
    repeat(4_000, () -> replaceAll(store));
    repeat(3_000, () -> read(store.readOnly()));
    repeat(8_000, () -> renewTogether(store));
  }

  private void replaceAll(ReplicatedStore store) {
    if (oneIn(4)) {
      store.kv().delete(KeyRange.prefix(PREFIX));
    } else {
      String value = "" + random.nextLong();
      await(
          store
              .async()
              .txn(
                  TxnRequest.when()
                      .then(
                          IntStream.range(0, KEYS)
                              .mapToObj(i -> Op.put(PREFIX + i, value))
                              .toArray(Op[]::new))));
      written++;
    }
  }

  private void read(ReplicatedStore view) {
    KeyRange range = KeyRange.prefix(PREFIX);
    List<KeyValue> entries =
        switch (random.nextInt(3)) {
          case 0 -> streamed(view, range);
          case 1 -> await(view.async().kv().range(range)).keyValues();
          default -> view.kv().range(range, RangeOptions::serializable).keyValues();
        };
    check(
        entries.size() % KEYS == 0 && entries.stream().map(KeyValue::value).distinct().count() <= 1,
        "a read shows a part of a transaction: " + entries);
  }

  private static List<KeyValue> streamed(ReplicatedStore view, KeyRange range) {
    try {
      return view.kv().stream(range).toList();
    } catch (CompactedException betweenPages) {
      return List.of();
    }
  }

  private Watcher watchSlowly(ReplicatedStore view) {
    long[] last = {0};
    Watcher watcher =
        view.watch()
            .prefix(
                PREFIX,
                WatchOptions::withPrevious,
                signal -> {
                  Map<Long, Long> sizes =
                      signal.events().stream()
                          .collect(
                              Collectors.groupingBy(
                                  event -> event.revision().value(),
                                  LinkedHashMap::new,
                                  Collectors.counting()));
                  sizes.forEach((revision, size) -> {
                    check(
                        revision > last[0] && size == KEYS,
                        size + " events of revision " + revision + " follow revision " + last[0]);
                    last[0] = revision;
                  });
                  pause(oneIn(3) ? 4_000 : 10);
                });
    repeat(
        6_000,
        () -> {
          watcher.suspend();
          pause(3_000);
          watcher.resume();
        });
    return watcher;
  }

  /** Renewals that overlap travel to the leader in one message. */
  private void renewTogether(ReplicatedStore store) {
    AsyncLeases leases = store.async().leases();
    Duration earliestEnd = simulation.elapsed().plus(TTL.dividedBy(2));
    List<Lease> granted =
        Stream.generate(() -> leases.grant(TTL)).limit(LEASES).toList().stream()
            .map(RecipeWorkload::await)
            .toList();
    try {
      granted.stream()
          .map(lease -> leases.keepAlive(lease.id()))
          .toList()
          .forEach(RecipeWorkload::await);
      await(leases.revoke(granted.get(0).id(), KeyRange.prefix(PREFIX)));
    } catch (LeaseNotFoundException e) {
      check(simulation.elapsed().compareTo(earliestEnd) >= 0, "a lease has ended early: " + e);
    }
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    int before = written;
    eventually("a large revision is written", () -> written > before);
    stop();
  }
}
