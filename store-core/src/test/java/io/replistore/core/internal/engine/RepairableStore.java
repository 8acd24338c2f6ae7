package io.replistore.core.internal.engine;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A store without threads whose data can diverge from its cluster's, and then be repaired. */
public final class RepairableStore implements AutoCloseable {
  public final ManualTicker clock = new ManualTicker();
  private final InMemoryStorage storage = new InMemoryStorage();
  public final ReplicatedStore store =
      LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(clock));
  private InMemoryStorage ofCluster = new InMemoryStorage();

  /** The cluster has the data up to here. Later writes are lost in the repair. */
  public void diverge(int extraRevisions) {
    ofCluster = storage.copy();
    for (int i = 0; i < extraRevisions; i++) {
      store.kv().put("extra", "x");
    }
  }

  /** Writes to the cluster's data, which this member sees only after the repair. */
  public void inCluster(Consumer<ReplicatedStore> writes) {
    try (ReplicatedStore cluster =
        LocalStore.open(ofCluster, StoreLimits.DEFAULT, Optional.of(new ManualTicker()))) {
      writes.accept(cluster);
      ofCluster = ofCluster.copy();
    }
  }

  public void beginRepair() {
    new ManualRepair(state()).suspend();
    state().threads().dispatcher().settle();
  }

  /** Serves again. Views that are retrying have not listed yet. */
  public void endRepair() {
    ManualRepair repair = new ManualRepair(state());
    repair.restartOn(() -> ofCluster);
    repair.resume();
    state().threads().dispatcher().settle();
  }

  public void runRetries() {
    clock.advance(Duration.ofSeconds(2));
  }

  public void repair() {
    beginRepair();
    endRepair();
    runRetries();
  }

  private LocalState state() {
    try {
      Field field = StoreEngine.class.getDeclaredField("state");
      field.setAccessible(true);
      return (LocalState) field.get(store);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the engine has no state", e);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
