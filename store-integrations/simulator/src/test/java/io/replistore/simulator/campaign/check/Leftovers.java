package io.replistore.simulator.campaign.check;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.LeaseId;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.StoreInternals;
import io.replistore.simulator.campaign.workload.RecipeWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks that closed recipes have left no key, lease, watcher or timer. */
public final class Leftovers {
  private static final Duration POLL = Duration.ofMillis(500);

  private final ClusterOperator operator;
  private final Clients clients;
  private final Map<ReplicatedStore, RecipeTimers> timers = new IdentityHashMap<>();

  public Leftovers(ClusterOperator operator) {
    this.operator = operator;
    clients = operator.deployment.clients;
  }

  /** To be called before {@code store} is used. */
  public void attach(ReplicatedStore store) {
    timers.put(store, StoreInternals.wrapClock(store, RecipeTimers::new));
  }

  public void closeAndCheck(List<RecipeWorkload> workloads) {
    operator.simulation.note("the recipes are closed");
    workloads.forEach(workload -> workload.closeRecipes());
    // Sessions stay open until now, because their end would remove what a recipe has forgotten.
    awaitNone("keys", () -> operator.get(Leftovers::heldKeys));
    awaitNone("watchers", () -> ofEach(clients.instances(), this::watchers));
    workloads.forEach(workload -> workload.closeSessions());
    awaitNone("leases", this::leases);
    awaitNone("timers", () -> ofEach(operator.cluster.members(), this::timers));
  }

  private static List<String> heldKeys(ReplicatedStore store) {
    return store.kv().range(KeyRange.all()).keyValues().stream()
        .filter(entry -> !entry.lease().isNone())
        .map(KeyValue::keyUtf8)
        .filter(key -> !key.contains("/coordination/session/"))
        .toList();
  }

  /** A gateway watches its users. */
  private List<String> watchers(ReplicatedStore store) {
    return Stream.generate(() -> "one")
        .limit(store.metrics().watchers())
        .skip(clients.hasGateway(store) ? 1 : 0)
        .toList();
  }

  private List<LeaseId> leases() {
    List<LeaseId> leases = new ArrayList<>(operator.get(store -> store.leases().list().leases()));
    for (SimulatedProcess instance : clients.instances()) {
      instance
          .call(() -> StoreInternals.defaultSession(clients.storeOf(instance)))
          .ifPresent(leases::remove);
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

  private List<String> ofEach(
      List<? extends SimulatedProcess> instances, Function<ReplicatedStore, List<String>> finder) {
    List<String> found = new ArrayList<>();
    for (SimulatedProcess instance : instances) {
      instance
          .call(() -> finder.apply(clients.storeOf(instance)))
          .forEach(one -> found.add(one + " on " + instance));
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
