package io.replistore.simulator.campaign.workload;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;

/**
 * After the faults, the store has exactly the open ephemeral keys of the running processes, each
 * with one owner and its latest value. A key that no other client puts is never replaced.
 */
final class EphemeralWorkload extends RecipeWorkload {
  private static final String NAMESPACE = "/ephemeral/";
  private static final String CONTENDED = "contended";

  /** Distinguishes its leases from those of other workloads. */
  private static final Duration OWN_TTL = TTL.plusMillis(123);

  /** What a client makes of that TTL. */
  private static final Duration ROUNDED_TTL = TTL.plusSeconds(1);

  private final Map<ReplicatedStore, List<EphemeralKey>> keysByStore = new IdentityHashMap<>();
  private int numbers;

  EphemeralWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  public boolean hasCriticalSteps() {
    return true;
  }

  @Override
  void start(ReplicatedStore store) {
    List<EphemeralKey> keys = new ArrayList<>();
    keysByStore.put(store, keys);
    ReplicatedStore part = store.namespace(NAMESPACE);
    repeat(1_500, () -> create(part, keys));
    repeat(400, () -> disturb(part, keys));
  }

  private void create(ReplicatedStore part, List<EphemeralKey> keys) {
    String name = oneIn(2) ? CONTENDED : "own-" + numbers++;
    RegistrationOptions options = new RegistrationOptions(OWN_TTL, oneIn(2), oneIn(2));
    try {
      keys.add(part.coordination().ephemeralKey(name, "v" + numbers++, o -> options));
    } catch (KeyExistsException e) {
      check(name.equals(CONTENDED) && !options.replaces(), "unexpected " + e);
    }
  }

  private void disturb(ReplicatedStore part, List<EphemeralKey> keys) {
    if (keys.isEmpty()) {
      return;
    }
    EphemeralKey key = keys.get(random.nextInt(keys.size()));
    criticalStep(part);
    switch (random.nextInt(8)) {
      case 0 -> {
        keys.remove(key);
        key.close();
      }
      case 1, 2 -> part.kv().delete(key.key());
      default -> key.update(key.value().utf8().replaceAll("/.*", "") + "/" + random.nextInt(2));
    }
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    stop();
    List<EphemeralKey> keys =
        instances().stream().flatMap(m -> ownOf(m, keysByStore).stream()).toList();
    ReplicatedStore part = storeOf(cluster.leader()).namespace(NAMESPACE);
    eventually("the store has exactly the open keys", () -> matches(part, keys));
    for (EphemeralKey key : keys) {
      boolean mayEnd = key.key().utf8().equals(CONTENDED) && key.state() == State.REPLACED;
      check(mayEnd || isOpen(key), key.key() + " is " + key.state());
    }
    for (SimulatedProcess instance : instances()) {
      ownOf(instance, keysByStore).forEach(key -> instance.call(Executors.callable(key::close)));
    }
    eventually(
        "no lease is left",
        () ->
            leasesWithTtl(cluster, OWN_TTL).isEmpty()
                && leasesWithTtl(cluster, ROUNDED_TTL).isEmpty());
    check(
        admitted(() -> part.kv().range(KeyRange.all())).count() == 0,
        "a key has outlived its lease");
  }

  private static boolean isOpen(EphemeralKey key) {
    return key.state() == State.REGISTERED || key.state() == State.REJOINING;
  }

  private boolean matches(ReplicatedStore part, List<EphemeralKey> keys) {
    List<KeyValue> stored = new ArrayList<>();
    if (attempt(() -> stored.addAll(part.kv().range(KeyRange.all()).keyValues()))
        != Outcome.APPLIED) {
      return false;
    }
    List<EphemeralKey> open = keys.stream().filter(EphemeralWorkload::isOpen).toList();
    return open.size() == stored.size() && open.stream().allMatch(key -> isStored(key, stored));
  }

  private static boolean isStored(EphemeralKey key, List<KeyValue> stored) {
    return key.state() == State.REGISTERED
        && stored.stream()
            .anyMatch(e -> e.key().equals(key.key()) && e.value().equals(key.value()));
  }
}
