package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.Op;
import io.replistore.core.command.Outcome;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;

/** A key with a TTL never expires early, expires in the end, and leaves no lease when it goes. */
final class KeyTtlWorkload extends RecipeWorkload {
  private static final Duration NEVER = Duration.ofDays(1);

  private int expiring;

  KeyTtlWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  void start(ReplicatedStore store) {
    repeat(2_500, () -> refreshOrDelete(store));
    repeat(3_000, () -> outlive(store));
  }

  private void refreshOrDelete(ReplicatedStore store) {
    String key = "/lasting/" + random.nextInt(3);
    switch (random.nextInt(6)) {
      case 0 -> store.kv().delete(KeyRange.prefix("/lasting/"));
      case 1 -> store.txn().then(Op.put(key, "1", o -> o.ttl(NEVER)), Op.get(key)).commit();
      default -> store.kv().put(key, "1", o -> o.ttl(NEVER).withPrevious());
    }
  }

  private void outlive(ReplicatedStore store) {
    String key = "/expiring/" + expiring++;
    Duration earliest = simulation.elapsed().plus(TTL);
    store.kv().put(key, "1", o -> o.ttl(TTL));
    rest((int) TTL.toMillis());
    boolean exists = store.kv().get(key).exists();
    check(exists || simulation.elapsed().compareTo(earliest) >= 0, key + " expired early");
  }

  @Override
  void verify(SimulatedCluster cluster) {
    stop();
    ReplicatedStore store = storeOf(cluster.leader());
    eventually(
        "all keys expire", () -> store.kv().range(KeyRange.prefix("/expiring/")).count() == 0);
    List<KeyValue> lasting = store.kv().range(KeyRange.prefix("/lasting/")).keyValues();
    assertThat(leasesWithTtl(cluster, NEVER))
        .containsExactlyInAnyOrderElementsOf(lasting.stream().map(KeyValue::lease).toList());
    eventually(
        "the keys are deleted",
        () -> attempt(() -> store.kv().delete(KeyRange.prefix("/lasting/"))) == Outcome.APPLIED);
  }
}
