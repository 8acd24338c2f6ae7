package io.replistore.core.internal.store.mvcc;

import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import java.util.function.BooleanSupplier;

/**
 * A committed state for a long-running full scan. A copy blocks nothing, except that closing or
 * replacing the storage waits a few seconds for open copies. The reader must therefore poll {@code
 * isRecalled} and close the copy when the result is true.
 *
 * @param meta the state's metadata
 * @param members its member table
 * @param snapshot its content
 * @param isRecalled whether the store is being closed or its content replaced
 * @param onClose runs on each close
 */
public record StateCopy(
    StoreMeta meta,
    MemberTable members,
    StorageSnapshot snapshot,
    BooleanSupplier isRecalled,
    Runnable onClose)
    implements AutoCloseable {
  /** What {@code storage} holds, which no store has open. */
  public static StateCopy of(OrderedStorage storage) {
    StorageSnapshot snapshot = storage.snapshot();
    return new StateCopy(
        PublishedView.storedMeta(storage),
        ReadView.members(snapshot),
        snapshot,
        () -> false,
        () -> {});
  }

  /** Idempotent. */
  @Override
  public void close() {
    snapshot.close();
    onClose.run();
  }
}
