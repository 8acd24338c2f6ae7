package io.replistore.core.internal.store.backup;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.BackupContents;
import io.replistore.core.internal.store.backup.format.BackupInput;
import io.replistore.core.internal.store.backup.format.BackupReader;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.backup.format.BlockPipe;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.backup.format.RevisionFilter;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.SortedRun;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Loads a backup into an empty storage as the initial state of a new cluster. The same backup and
 * arguments produce the same state on every member.
 *
 * <p>If loading throws, the storage is partly filled and must be discarded. The metadata is written
 * last; without it the storage counts as empty.
 *
 * @param options what to restore
 * @param limits the limits of the new store
 * @param isHeld whether a leased key represents something that a member holds, such as a lock
 */
public record BackupLoader(RestoreOptions options, StoreLimits limits, Predicate<Bytes> isHeld) {
  /** The size of a chunk passed from the reader thread to the writer thread. */
  private static final long PART_BYTES = 128 << 10;

  private static void checkEmpty(OrderedStorage storage) {
    try (StorageSnapshot snapshot = storage.snapshot()) {
      for (Table table : Table.values()) {
        try (StorageIterator at = snapshot.iterator(table, new byte[0], null)) {
          if (at.isValid()) {
            throw new InvalidArgumentException(
                "storage", table.familyName(), "must be empty to restore a backup into it");
          }
        }
      }
    }
  }

  /**
   * Loads the backup in {@code source} as the state after log entry {@code index}.
   *
   * @throws io.replistore.api.error.InvalidBackupException if the backup is unusable
   * @throws io.replistore.api.error.LimitExceededException if it exceeds the limits
   * @throws io.replistore.api.error.CompactedException if the requested revision is older than its
   *     history
   * @throws io.replistore.api.error.FutureRevisionException if the requested revision is newer than
   *     the backup
   * @throws InvalidArgumentException if {@code storage} is not empty
   */
  public Restored load(BackupSource source, OrderedStorage storage, long index, long term) {
    checkEmpty(storage);
    try (BackupReader reader = BackupReader.open(source)) {
      BackupHeader header = reader.header();
      Revision revision = options.atRevision().orElse(header.revision());
      BackupContents.checkReadable(header, revision);
      try (SortedRun latest = storage.newRun(Table.INDEX);
          SortedRun history = storage.newRun(Table.INDEX);
          StateLoader loader =
              new StateLoader(storage, latest, history, limits, header.liveBytes(), index)) {
        loadLeases(reader, loader);
        Read read = loadKeys(source, reader, revision, loader);
        loader.scheduleLeases(options.withHeld());
        loader.finish(RevisionJump.after(RevisionJump.lastIssued(header, options)), term);
        return loader.restored(read.backup(), read.heldKeys());
      }
    }
  }

  private static void loadLeases(BackupReader reader, StateLoader loader) {
    for (BackedUpLease lease = reader.nextLease(); lease != null; lease = reader.nextLease()) {
      loader.addLease(lease.id(), lease.ttlMillis());
    }
    loader.commit();
  }

  /** A backup that was read to its end, and the number of keys that were skipped. */
  private record Read(BackupSummary backup, long heldKeys) {}

  /** Loads the keys. A separate thread reads them and does part of the writing. */
  private Read loadKeys(
      BackupSource source, BackupReader reader, Revision revision, StateLoader loader) {
    try (BlockPipe<List<KeyVersion>, Read> handover =
        new BlockPipe<>(
            "the backup " + source.name(),
            sink -> readKeys(source, reader, revision, loader, sink),
            () -> {},
            keys -> {})) {
      for (List<KeyVersion> keys = handover.take(); keys != null; keys = handover.take()) {
        keys.forEach(loader::add);
      }
      return handover.result();
    } catch (InterruptedIOException e) {
      throw BackupInput.failure(source.name(), e);
    }
  }

  /** Reads the rest of the backup and passes the keys to restore to {@code sink}. */
  private Read readKeys(
      BackupSource source,
      BackupReader reader,
      Revision revision,
      StateLoader loader,
      Consumer<List<KeyVersion>> sink) {
    RevisionFilter present =
        new RevisionFilter(reader::nextVersion, Bytes.empty(), revision.value(), reader);
    List<KeyVersion> part = new ArrayList<>();
    long bytes = 0;
    long heldKeys = 0;
    Bytes last = Bytes.empty();
    for (KeyVersion next = present.next(); next != null; next = present.next()) {
      if (next.key().compareTo(last) <= 0) {
        throw new InvalidBackupException(
            source.name(), Problem.CHANGED, "its keys are out of order");
      }
      last = next.key();
      if (next.lease() == 0 || isWanted(next)) {
        loader.addHistory(next);
        part.add(next);
        bytes += next.key().length() + next.value().length();
      } else {
        heldKeys++;
      }
      if (bytes >= PART_BYTES) {
        sink.accept(part);
        part = new ArrayList<>();
        bytes = 0;
      }
    }
    sink.accept(part);
    return new Read(reader.finish(), heldKeys);
  }

  private boolean isWanted(KeyVersion onLease) {
    return options.withHeld() || !isHeld.test(onLease.key());
  }
}
