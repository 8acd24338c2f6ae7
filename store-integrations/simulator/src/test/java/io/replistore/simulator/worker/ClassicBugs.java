package io.replistore.simulator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.RangeResult;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applications with a well-known bug, and their corrected twins. Other tests run them. */
final class ClassicBugs {
  private static final Duration FAULTS = Duration.ofMinutes(1);
  private static final KeyRange ITEMS = KeyRange.prefix("/items/");

  private final Map<String, Set<String>> caches = new HashMap<>();
  private long highestToken;
  private int lastItem;
  private boolean isStopping;

  static Campaign.Test test(String method, int seeds) {
    String id =
        "[engine:junit-jupiter]/[class:%s]/[method:%s(%s)]"
            .formatted(ClassicBugs.class.getName(), method, Simulation.class.getName());
    return new Campaign.Test(id, ClassicBugs.class, method, seeds, 30);
  }

  /** Its write takes no time, so only a pause between the check and the write shows the bug. */
  @Simulated
  void leaderWithoutFencing(Simulation simulation) {
    simulation.cluster(o -> o.application(s -> lead(simulation, s, false))).injectFaults(FAULTS);
  }

  @Simulated
  void leaderWithFencing(Simulation simulation) {
    simulation.cluster(o -> o.application(s -> lead(simulation, s, true))).injectFaults(FAULTS);
  }

  private void lead(Simulation simulation, ReplicatedStore store, boolean fences)
      throws InterruptedException {
    CandidateListener ignoring =
        new CandidateListener() {
          @Override
          public void onElected(Leadership leadership) {}

          @Override
          public void onRevoked(LossReason reason) {}
        };
    Candidacy candidacy = store.coordination().election("job").join("candidate", ignoring);
    while (true) {
      Leadership leadership = candidacy.leadership().orElse(null);
      if (leadership != null && leadership.isHeld()) {
        long token = leadership.token().value();
        if (token >= highestToken) {
          highestToken = token;
        } else if (!fences) {
          simulation.fail("token " + token + " writes after token " + highestToken);
        }
      }
      Thread.sleep(700);
    }
  }

  @Simulated
  void watchFromNow(Simulation simulation) {
    cache(simulation, false);
  }

  @Simulated
  void watchFromTheListing(Simulation simulation) {
    cache(simulation, true);
  }

  private void cache(Simulation simulation, boolean continuesListing) {
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.application(store -> {
              follow(store, continuesListing);
              addItems(store);
            }));
    cluster.injectFaults(FAULTS);
    isStopping = true;
    simulation.sleep(Duration.ofSeconds(15));
    cluster.awaitHealthy();
    simulation.sleep(Duration.ofSeconds(2));

    List<String> stored = keys(cluster.leader().store().kv().range(ITEMS));
    caches.forEach((name, cache) -> assertThat(cache).as("cache of " + name).containsAll(stored));
  }

  private void follow(ReplicatedStore store, boolean continuesListing) {
    RangeResult listing = store.kv().range(ITEMS);
    Set<String> cache = new HashSet<>(keys(listing));
    caches.put(store.cluster().self().toString(), cache);
    var _ =
        store
            .watch()
            .watch(
                ITEMS,
                o -> continuesListing ? o.from(listing.revision().next()) : o,
                signal -> signal.events().forEach(event -> cache.add(event.key().toString())));
  }

  private static List<String> keys(RangeResult listing) {
    return listing.keyValues().stream().map(entry -> entry.key().toString()).toList();
  }

  /** The first write waits until all caches have started, so that only a fault shows the bug. */
  private void addItems(ReplicatedStore store) throws InterruptedException {
    for (Thread.sleep(3_000); !isStopping; Thread.sleep(3_000)) {
      try {
        store.kv().put("/items/" + ++lastItem, "item");
      } catch (StoreException e) {
        // The caches are compared with the store, whatever it contains.
      }
    }
  }
}
