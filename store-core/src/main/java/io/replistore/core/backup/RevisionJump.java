package io.replistore.core.backup;

import io.replistore.core.codec.LeaseCodec;
import io.replistore.core.codec.MembersCodec;
import io.replistore.core.codec.OutcomesCodec;
import io.replistore.core.codec.StoreMeta;
import io.replistore.core.mvcc.JumpTarget;
import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.storage.StorageBatch;
import io.replistore.core.storage.StorageIterator;
import io.replistore.core.storage.StorageSnapshot;
import io.replistore.core.storage.Table;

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

  /** Whether a cluster that is restored after revision {@code last} has revisions of 16 digits. */
  public static boolean isLong(long last) {
    return JumpTarget.scaleFor(last) == StoreMeta.Jump.LONG;
  }

  private static StoreMeta metaOf(OrderedStorage storage) {
    byte[] stored = storage.get(Table.META, StoreMeta.key());
    return stored == null ? StoreMeta.EMPTY : StoreMeta.decode(stored);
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
      renewLeases(storage, snapshot, index);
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

  private static void renewLeases(OrderedStorage storage, StorageSnapshot snapshot, long index) {
    try (StorageIterator at =
        snapshot.iterator(Table.LEASES, LeaseCodec.lowest(), LeaseCodec.end())) {
      while (at.isValid()) {
        try (StorageBatch batch = storage.newBatch()) {
          for (int i = 0; i < BATCH_LEASES_MAX && at.isValid(); i++, at.next()) {
            long ttlMillis = LeaseCodec.decode(at.value()).ttlMillis();
            batch.put(Table.LEASES, at.key(), renewed(ttlMillis, index));
          }
          storage.commit(batch);
        }
      }
    }
  }

  /**
   * Encodes a lease with its full TTL. The index distinguishes it from leases with the same ID that
   * later entries grant.
   */
  static byte[] renewed(long ttlMillis, long index) {
    return LeaseCodec.encode(new LeaseCodec.Entry(ttlMillis, 0, index));
  }
}
