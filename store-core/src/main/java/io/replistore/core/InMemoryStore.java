package io.replistore.core;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.engine.state.StateRestorer;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.function.UnaryOperator;

/**
 * Creates in-memory stores for unit tests. Such a store has a single member and uses neither disk
 * nor network, but returns the same results as a replicated one. It is created within milliseconds.
 * All its data is on the heap, and is lost when the store is closed.
 *
 * <pre>{@code
 * ManualTicker ticker = new ManualTicker();
 * try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker))) {
 *   Lease lease = store.leases().grant(Duration.ofSeconds(10));
 *   store.kv().put("/live/a", "up", o -> o.lease(lease.id()));
 *   ticker.advance(Duration.ofSeconds(11)); // the key is gone
 * }
 * }</pre>
 */
public final class InMemoryStore {
  private InMemoryStore() {}

  /** Creates an empty store with the default options, which the caller must close. */
  public static ReplicatedStore create() {
    return create(o -> o);
  }

  /** Creates an empty store, which the caller must close. */
  public static ReplicatedStore create(UnaryOperator<InMemoryOptions> options) {
    InMemoryOptions chosen = options.apply(InMemoryOptions.DEFAULT);
    return open(new InMemoryStorage(), chosen);
  }

  /**
   * Creates a store with the content of {@code backup}, for example that of a production cluster.
   * The caller must close it.
   *
   * @throws io.replistore.api.error.LimitExceededException if the limits are too small for it
   * @throws io.replistore.api.error.InvalidBackupException if the backup is damaged
   */
  public static ReplicatedStore restore(Backup backup) {
    return restore(backup, restored -> restored, o -> o);
  }

  /**
   * As {@link #restore(Backup)}, with options.
   *
   * @param restored the restore options
   * @param options the options of the store
   * @throws io.replistore.api.error.CompactedException if the requested revision is older than the
   *     history of the backup
   * @throws io.replistore.api.error.FutureRevisionException if the requested revision is newer than
   *     the backup
   */
  public static ReplicatedStore restore(
      Backup backup,
      UnaryOperator<RestoreOptions> restored,
      UnaryOperator<InMemoryOptions> options) {
    InMemoryOptions chosen = options.apply(InMemoryOptions.DEFAULT);
    InMemoryStorage storage = new InMemoryStorage();
    RestoreOptions wanted = restored.apply(RestoreOptions.DEFAULT);
    new StateRestorer(wanted, chosen.limits()).load(backup.source(), storage, 0, 0);
    return open(storage, chosen);
  }

  private static ReplicatedStore open(InMemoryStorage storage, InMemoryOptions options) {
    return LocalStore.open(storage, options.settings(), options.ticker(), options.autoCompaction());
  }
}
