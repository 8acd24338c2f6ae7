package io.replistore.core.internal.store.backup;

import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.BackupContent;
import io.replistore.core.internal.store.backup.format.BlockBuilder;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The content of an incremental backup: the changes after a revision. They are sorted by key on the
 * heap, so a large backlog is split over several files.
 *
 * @param copy the state they were read from
 * @param revision the last revision included
 * @param versions in backup order
 */
public record StoredChanges(StateCopy copy, long revision, List<KeyVersion> versions)
    implements BackupContent {
  private static final Comparator<KeyVersion> ORDER =
      Comparator.comparing(KeyVersion::key)
          .thenComparing(Comparator.comparingLong(KeyVersion::mod).reversed());

  /** The changes of one revision do not fit in memory. A full backup can still include them. */
  public static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooLargeException(Revision revision) {
      super("revision " + revision.value() + " is too large for an incremental backup");
    }
  }

  /**
   * Reads the changes after {@code after} from {@code copy}, stopping at the end of the revision
   * that reaches the size limit of a file.
   *
   * @throws CompactedException if some of the changes were compacted
   * @throws TooLargeException if a single revision far exceeds the size limit
   */
  public static StoredChanges read(StateCopy copy, long after, MemoryBudget memory) {
    long compactRevision = copy.meta().compactRevision();
    if (after < compactRevision) {
      throw new CompactedException(Revision.of(after), Revision.of(compactRevision));
    }
    // A file ends at half of this, because a revision is never split and can change every key.
    long bytesMax = memory.bytes(Row.BACKUP);
    List<KeyVersion> versions = new ArrayList<>();
    long revision = after;
    long bytes = 0;

    // The position at the end of the previous revision.
    long revisionBefore = after;
    int before = 0;
    try (StorageIterator records =
        copy.snapshot().scan(Table.REVISIONS, RevisionCodec.lowest(after + 1), null)) {
      for (; records.isValid(); records.next()) {
        byte[] at = records.key();
        if (RevisionCodec.main(at) != revision && bytes >= bytesMax / 2) {
          return sorted(copy, revision, versions);
        }
        if (bytes >= bytesMax && before > 0) {
          return sorted(copy, revisionBefore, new ArrayList<>(versions.subList(0, before)));
        } else if (bytes >= bytesMax) {
          throw new TooLargeException(Revision.of(revision));
        }
        if (RevisionCodec.main(at) != revision) {
          revisionBefore = revision;
          before = versions.size();
          revision = RevisionCodec.main(at);
        }
        KeyVersion version = withTtl(version(at, RecordCodec.decode(records.value())), copy);
        bytes +=
            version.key().length() + version.value().length() + MemoryBudget.ENTRY_OVERHEAD_BYTES;
        versions.add(version);
      }
    }
    return sorted(copy, copy.meta().revision(), versions);
  }

  private static StoredChanges sorted(StateCopy copy, long revision, List<KeyVersion> versions) {
    versions.sort(ORDER);
    return new StoredChanges(copy, revision, versions);
  }

  private static KeyVersion version(byte[] at, RecordCodec.Entry record) {
    return new KeyVersion(
        record.key(),
        RevisionCodec.main(at),
        RevisionCodec.sub(at),
        record.tombstone(),
        record.create(),
        record.version(),
        record.lease(),
        record.value(),
        record.ttlMillis());
  }

  /** Adds the TTL to a version from before format 5, if its lease still exists. */
  private static KeyVersion withTtl(KeyVersion version, StateCopy copy) {
    if (version.lease() == 0 || version.ttlMillis() != 0) {
      return version;
    }
    LeaseCodec.Entry lease = StoredLeases.find(copy.snapshot(), LeaseId.of(version.lease()));
    return lease == null ? version : version.withTtl(lease.ttlMillis());
  }

  @Override
  public void addTo(BlockBuilder blocks) {
    try (StateCopy open = copy) {
      if (blocks.file().listsAllLeases()) {
        StoredState.addLeases(open.snapshot(), blocks);
      } else {
        // There may be millions of the others, and the versions have the TTLs that they need.
        StoredLeases.forEachTracked(
            open.snapshot(), (id, lease) -> blocks.add(BackedUpLease.of(id, lease)));
      }
    }
    versions.forEach(blocks::add);
  }
}
