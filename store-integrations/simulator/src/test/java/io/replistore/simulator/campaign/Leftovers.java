package io.replistore.simulator.campaign;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.LeaseId;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Checks that closed recipes have left no key, lease, watcher or timer. */
final class Leftovers {
  private static final Duration POLL = Duration.ofMillis(500);

  private final ClusterOperator operator;
  private final Map<ReplicatedStore, RecipeTimers> timers = new IdentityHashMap<>();

  Leftovers(ClusterOperator operator) {
    this.operator = operator;
  }

  /** To be called before {@code store} is used. */
  void attach(ReplicatedStore store) {
    timers.put(store, StoreInternals.wrapClock(store, RecipeTimers::new));
  }

  void closeAndCheck(List<RecipeWorkload> workloads) {
    operator.simulation.note("the recipes are closed");
    workloads.forEach(workload -> workload.closeRecipes(operator.cluster));
    // Sessions stay open until now, because their end would remove what a recipe has forgotten.
    awaitNone("keys", () -> operator.get(Leftovers::heldKeys));
    awaitNone(
        "watchers",
        () -> ofEachMember(store -> Collections.nCopies(store.metrics().watchers(), "one")));
    workloads.forEach(workload -> workload.closeSessions(operator.cluster));
    awaitNone("leases", this::leases);
    awaitNone("timers", () -> ofEachMember(this::timers));
  }

  private static List<String> heldKeys(ReplicatedStore store) {
    return store.kv().range(KeyRange.all()).keyValues().stream()
        .filter(entry -> !entry.lease().isNone())
        .map(KeyValue::keyUtf8)
        .filter(key -> !key.contains("/coordination/session/"))
        .toList();
  }

  private List<LeaseId> leases() {
    List<LeaseId> leases = new ArrayList<>(operator.get(store -> store.leases().list().leases()));
    for (SimulatedMember member : operator.cluster.members()) {
      member.call(() -> StoreInternals.defaultSession(member.store())).ifPresent(leases::remove);
    }
    return leases;
  }

  private List<String> timers(ReplicatedStore store) {
    List<String> pending = timers.get(store).pending();
    if (StoreInternals.defaultSession(store).isPresent()) {
      pending.remove("session.SessionLease"); // its renewal
      pending.remove("session.SessionLease"); // its deadline
    }
    return pending;
  }

  private List<String> ofEachMember(Function<ReplicatedStore, List<String>> finder) {
    List<String> found = new ArrayList<>();
    for (SimulatedMember member : operator.cluster.members()) {
      member
          .call(() -> finder.apply(member.store()))
          .forEach(one -> found.add(one + " on " + member));
    }
    return found;
  }

  private void awaitNone(String kind, Supplier<List<?>> finder) {
    Duration deadline = operator.simulation.elapsed().plus(SimulatedCluster.RECOVERY_TIME);
    for (List<?> left = finder.get(); !left.isEmpty(); left = finder.get()) {
      if (operator.simulation.elapsed().compareTo(deadline) > 0) {
        throw new AssertionError("closed recipes have left " + kind + ": " + left);
      }
      operator.simulation.sleep(POLL);
    }
  }
}
