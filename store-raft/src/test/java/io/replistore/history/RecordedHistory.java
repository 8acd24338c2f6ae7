package io.replistore.history;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.traffic.Ending;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.Members;
import io.replistore.history.traffic.Recorder;
import io.replistore.history.traffic.StoreEndpoint;
import io.replistore.history.traffic.Traffic;
import io.replistore.history.traffic.TrafficOptions;
import io.replistore.history.traffic.WholeWatches;
import io.replistore.history.traffic.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Records the history of clients of an in-memory store. */
final class RecordedHistory {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  // Limits the wait for watchers that have stalled.
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);
  private static final Duration LEASE_TTL = Duration.ofMillis(40);

  private RecordedHistory() {}

  /**
   * @param operations the approximate number; recording continues until a lock was held
   */
  static History of(long seed, int operations) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      return of(store, seed, operations);
    }
  }

  /** Uses the given empty store, and leaves it open. */
  static History of(ReplicatedStore store, long seed, int operations) {
    return record(store, new Recorder(), seed, operations, TIMEOUT, endpoint -> endpoint);
  }

  /**
   * @param bug what clients see in place of the store
   */
  static History withBug(long seed, int operations, UnaryOperator<Endpoint> bug) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      return record(store, new Recorder(), seed, operations, SHORT_TIMEOUT, bug);
    }
  }

  /**
   * The history of a store that was restored from a backup.
   *
   * @param before the history whose watches are resumed
   */
  static History afterRestore(Backup backup, History before, long seed, int operations) {
    Recorder recorder = new Recorder();
    try (ReplicatedStore store = InMemoryStore.restore(backup)) {
      StoreEndpoint restored = new StoreEndpoint(new Incarnation("a", 1), store);
      recorder.beginWith(restored);
      for (WatchRecord watch : before.watches()) {
        recorder.resume(restored, watch);
      }
      return record(store, recorder, seed, operations, TIMEOUT, endpoint -> endpoint);
    }
  }

  private static History record(
      ReplicatedStore store,
      Recorder recorder,
      long seed,
      int operations,
      Duration timeout,
      UnaryOperator<Endpoint> bug) {
    try {
      TwoNames members = new TwoNames(store, bug);
      WholeWatches wholeWatches = new WholeWatches(recorder);
      members.endpoints.values().forEach(wholeWatches::opened);
      TrafficOptions options =
          new TrafficOptions(seed, Duration.ofSeconds(10), Duration.ofMillis(1), LEASE_TTL);
      Traffic traffic = new Traffic(members, recorder, wholeWatches, options);
      for (Workload workload : Workload.values()) {
        traffic.start(workload, 2);
      }
      try {
        await()
            .pollInterval(Duration.ofMillis(5))
            .atMost(TIMEOUT)
            .until(() -> recorder.responded() >= operations && recorder.hasHoldings());
      } finally {
        traffic.stop();
      }
      new Ending(members, recorder, wholeWatches, timeout).conclude("end");
      return recorder.history();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** One store that acts as two members. */
  private static final class TwoNames implements Members {
    final Map<String, Endpoint> endpoints = new TreeMap<>();

    TwoNames(ReplicatedStore store, UnaryOperator<Endpoint> bug) {
      for (String name : List.of("a", "b")) {
        endpoints.put(name, bug.apply(new StoreEndpoint(new Incarnation(name, 1), store)));
      }
    }

    @Override
    public List<String> names() {
      return List.copyOf(endpoints.keySet());
    }

    @Override
    public Optional<Endpoint> find(String name) {
      return Optional.of(endpoints.get(name));
    }
  }
}
