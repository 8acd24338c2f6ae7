package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A light load on each member, and a record of its acknowledged writes and of each term's leader.
 * The record is outside the processes, so it survives them. Every write creates a numbered key.
 */
final class WriteLedger {
  private static final String PREFIX = "/ledger/";
  private static final int PAUSE_MILLIS_MAX = 1_200;

  private final Simulation simulation;
  private final AtomicInteger attempts = new AtomicInteger();
  private final Map<Integer, Revision> acknowledged = new ConcurrentSkipListMap<>();
  private final Map<Long, MemberId> leaders = new ConcurrentHashMap<>();

  WriteLedger(Simulation simulation) {
    this.simulation = simulation;
  }

  /** The application of a member. Never returns. */
  void run(ReplicatedStore store) {
    var unused =
        store
            .cluster()
            .addListener((leader, term) -> leader.ifPresent(id -> onLeader(id, term.value())));
    while (true) {
      try {
        var written = write(store);
      } catch (StoreException e) {
        // Not acknowledged, so it may or may not take effect.
      }
      simulation.sleep(Duration.ofMillis(simulation.random().nextInt(PAUSE_MILLIS_MAX)));
    }
  }

  private void onLeader(MemberId leader, long term) {
    MemberId first = leaders.computeIfAbsent(term, absent -> leader);
    if (!first.equals(leader)) {
      simulation.fail("term " + term + " has two leaders: " + first + " and " + leader);
    }
  }

  Revision write(ReplicatedStore store) {
    int number = attempts.getAndIncrement();
    Revision revision = store.kv().put(PREFIX + number, valueOf(number)).revision();
    acknowledged.put(number, revision);
    return revision;
  }

  /** Some values are too large to be stored in the index. */
  private static String valueOf(int number) {
    return (number + " ").repeat(number % 8 == 0 ? 600 : 1);
  }

  /** The number of the next write. */
  int attempts() {
    return attempts.get();
  }

  /** The revision of each write that was acknowledged so far, by number. */
  Map<Integer, Revision> acknowledged() {
    return new ConcurrentSkipListMap<>(acknowledged);
  }

  /** Excuses a write that a disaster has destroyed. */
  void forget(int number) {
    acknowledged.remove(number);
  }

  /** The revision of each write in the store, by number. Asserts that each was applied once. */
  static Map<Integer, Revision> read(ReplicatedStore store) {
    Map<Integer, Revision> stored = new ConcurrentSkipListMap<>();
    for (KeyValue entry : store.kv().range(KeyRange.prefix(PREFIX)).keyValues()) {
      int number = Integer.parseInt(entry.keyUtf8().substring(PREFIX.length()));
      assertThat(entry.valueUtf8()).isEqualTo(valueOf(number));
      assertThat(entry.version()).as("the version of write %d", number).isEqualTo(1);
      stored.put(number, entry.modRevision());
    }
    return stored;
  }

  /** Writes once more, and asserts that every acknowledged write is stored at its revision. */
  void verify(ReplicatedStore store) {
    var unused = write(store);
    Map<Integer, Revision> expected = acknowledged();
    Map<Integer, Revision> stored = read(store);
    List<Map.Entry<Integer, Revision>> lost =
        expected.entrySet().stream().filter(write -> !stored.entrySet().contains(write)).toList();
    assertThat(lost).as("acknowledged writes that %s lacks", store.cluster().self()).isEmpty();
  }
}
