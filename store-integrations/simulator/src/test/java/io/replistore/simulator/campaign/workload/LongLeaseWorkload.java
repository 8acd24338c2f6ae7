package io.replistore.simulator.campaign.workload;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.LeaseId;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * Leases that are long enough to leave the leader's heap with a checkpoint, which follows each
 * leader change, and to return with a renewal. They never age too fast, and never stop aging. All
 * processes share them, so renewals also race.
 */
final class LongLeaseWorkload extends RecipeWorkload {
  /** Longer than any seed, so a lease that is not found fails it. */
  private static final Duration LONG_TTL = Duration.ofMinutes(47);

  private static final int LEASES = 2;

  /** When the last acknowledged grant or renewal of each lease was sent. */
  private final Map<LeaseId, Duration> renewed = new LinkedHashMap<>();

  LongLeaseWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  void start(ReplicatedStore store) {
    repeat(5_000, () -> use(store));
  }

  private void use(ReplicatedStore store) {
    Duration sent = simulation.elapsed();
    if (renewed.size() < LEASES) {
      renewed.put(store.leases().grant(LONG_TTL).id(), sent);
      return;
    }
    LeaseId lease = List.copyOf(renewed.keySet()).get(random.nextInt(renewed.size()));
    if (oneIn(2)) {
      store.leases().keepAlive(lease);
      renewed.merge(lease, sent, BinaryOperator.maxBy(Duration::compareTo));
    } else {
      checkAge(store, lease, renewed.get(lease));
    }
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    stop();
    ReplicatedStore store = storeOf(cluster.leader());
    renewed.forEach((lease, sent) ->
        eventually(
            "lease " + lease + " ages",
            () -> checkAge(store, lease, sent).compareTo(LONG_TTL) < 0));
    eventually(
        "the leases are revoked",
        () ->
            attempt(() -> leasesWithTtl(cluster, LONG_TTL).forEach(store.leases()::revoke))
                == Outcome.APPLIED);
  }
}
