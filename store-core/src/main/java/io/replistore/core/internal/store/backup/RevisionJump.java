package io.replistore.core.internal.store.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.MembersCodec;
import io.replistore.core.internal.store.codec.OutcomesCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec.Clock;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.mvcc.JumpTarget;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.function.BiConsumer;

/**
 * Turns the data of one cluster into the initial state of a new cluster with a fresh log.
 *
 * <p><b>Revisions never decrease.</b> The new cluster continues at a {@link JumpTarget}. That
 * revision is also the compact revision: a client that resumes from an earlier one gets a
 * compaction error and reads again.
 *
 * <p><b>Restored members must agree</b>, but are restored at different times. Their state therefore
 * has a provisional revision, and jumps when it applies its first command, by that command's term.
 *
 * <p><b>Keys keep their revisions</b>, as after any compaction. A key and a revision therefore
 * still identify one value across both clusters, the creation order of keys is preserved, and every
 * write in the new cluster is newer.
 */
public final class RevisionJump {
  private static final int BATCH_LEASES_MAX = 10_000;

  private RevisionJump() {}

  /**
   * Makes the restored state in {@code storage} jump at its first command.
   *
   * @param last the highest revision that is known to have been issued
   */
  public static void defer(OrderedStorage storage, long last) {
    StoreMeta pending =
        metaOf(storage).restoredAt(JumpTarget.provisional(last), JumpTarget.scaleFor(last));
    try (StorageBatch batch = storage.newBatch()) {
      batch.put(Table.META, StoreMeta.key(), pending.encode());
      storage.commit(batch);
    }
  }

  static StoreMeta metaOf(OrderedStorage storage) {
    byte[] stored = storage.get(Table.META, StoreMeta.key());
    return stored == null ? StoreMeta.EMPTY : StoreMeta.decode(stored);
  }

  /** The highest revision that is known to have been issued, before a restore of {@code backup}. */
  public static long lastIssued(BackupHeader backup, RestoreOptions options) {
    return Math.max(backup.revision().value(), options.beyond().orElse(Revision.ZERO).value());
  }

  /** The revision of what a restore itself writes; valid with and without {@link #defer}. */
  public static long ofRestore(long last) {
    return Math.min(JumpTarget.provisional(last), after(last));
  }

  /** The next multiple of 2⁴⁴ after {@code last}, which no cluster reaches by writing. */
  public static long after(long last) {
    return JumpTarget.withoutClock(last);
  }

  /**
   * Converts the content of {@code storage}, which no store may have open, into the state after log
   * entry {@code index}. Leases are reset to their full TTL. The member table and the remembered
   * command outcomes are dropped.
   *
   * @param firstTerm the term in which the new cluster starts
   * @return the revision at which the store continues
   */
  public static long make(OrderedStorage storage, long index, long term, long firstTerm) {
    StoreMeta old = metaOf(storage);
    // The lost members may already have made a jump that is pending here.
    StoreMeta.Jump scale = old.isJumpPending() ? old.jump() : JumpTarget.scaleFor(old.revision());
    long revision = JumpTarget.at(scale, firstTerm, old.revision());
    try (StorageSnapshot snapshot = storage.snapshot()) {
      renewTracked(storage, snapshot, index);
      renewScheduled(storage, snapshot, index);
      // They belong to a committed batch, and a store looks for them only at its own revision.
      rewriteLeases(
          storage,
          snapshot,
          ScheduleCodec.undoKey(0, 0),
          ScheduleCodec.undoEnd(),
          (batch, at) -> batch.delete(Table.LEASES, at.key()));
      try (StorageBatch batch = storage.newBatch()) {
        forgetOutcomes(snapshot, batch);
        batch.delete(Table.META, MembersCodec.key());
        batch.put(Table.META, StoreMeta.key(), old.continuingAt(revision, index, term).encode());
        storage.commit(batch);
      }
    }
    storage.flush();
    return revision;
  }

  private static void forgetOutcomes(StorageSnapshot snapshot, StorageBatch batch) {
    try (StorageIterator at =
        snapshot.iterator(Table.META, OutcomesCodec.lowest(), OutcomesCodec.end())) {
      for (; at.isValid(); at.next()) {
        batch.delete(Table.META, at.key());
      }
    }
  }

  private static void renewTracked(OrderedStorage storage, StorageSnapshot snapshot, long index) {
    rewriteLeases(
        storage,
        snapshot,
        LeaseCodec.lowest(),
        LeaseCodec.end(),
        (batch, at) ->
            StoredLeases.put(
                batch, LeaseCodec.id(at.key()), renewed(LeaseCodec.decode(at.value()), index)));
  }

  private static void renewScheduled(OrderedStorage storage, StorageSnapshot snapshot, long index) {
    Clock clock = StoredLeases.clock(snapshot);
    if (clock == null) {
      return;
    }
    rewriteLeases(
        storage,
        snapshot,
        LeaseCodec.scheduledKey(0),
        LeaseCodec.scheduledEnd(),
        (batch, at) -> {
          long id = LeaseCodec.id(at.key());
          LeaseCodec.Entry old = LeaseCodec.decode(at.value());
          StoredLeases.delete(batch, id, old);
          StoredLeases.put(
              batch, id, renewed(old, index).scheduled(clock.nanos(), old.ttlMillis()));
        });
    try (StorageBatch batch = storage.newBatch()) {
      StoredLeases.putClock(batch, clock.withHead(ScheduleCodec.Due.at(clock.nanos())));
      storage.commit(batch);
    }
  }

  /** Calls {@code step} at each row in a range of the table of leases. */
  private static void rewriteLeases(
      OrderedStorage storage,
      StorageSnapshot snapshot,
      byte[] from,
      byte[] to,
      BiConsumer<StorageBatch, StorageIterator> step) {
    try (StorageIterator at = snapshot.iterator(Table.LEASES, from, to)) {
      while (at.isValid()) {
        try (StorageBatch batch = storage.newBatch()) {
          for (int i = 0; i < BATCH_LEASES_MAX && at.isValid(); i++, at.next()) {
            step.accept(batch, at);
          }
          storage.commit(batch);
        }
      }
    }
  }

  /**
   * The lease with its full TTL. The index distinguishes it from leases with the same ID that later
   * entries grant.
   */
  private static LeaseCodec.Entry renewed(LeaseCodec.Entry old, long index) {
    return new LeaseCodec.Entry(old.ttlMillis(), 0, index, old.isOfKey());
  }
}
