package io.replistore.core.internal.engine;

import io.replistore.api.cluster.StoreMetrics;
import io.replistore.core.internal.engine.state.LocalState;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * The metrics of a member without replication.
 *
 * @param pending the number of writes waiting for their outcome
 */
public record LocalMetrics(LocalState state, IntSupplier pending) implements StoreEngine.Metrics {

  @Override
  public StoreMetrics with(StoreEngine.Load load) {
    long applied = state.machine().appliedIndex();
    return new StoreMetrics(
        state.self(),
        applied,
        applied,
        applied,
        0,
        pending.getAsInt(),
        load.readsForRevision(),
        load.watchers(),
        Map.of(),
        StoreMetrics.Log.NONE,
        StoreMetrics.Snapshots.NONE);
  }
}
