package io.replistore.core.internal.store.backup;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSummary;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.BackupContent;
import io.replistore.core.internal.store.backup.format.BackupHeaders;
import io.replistore.core.internal.store.backup.format.BackupReader;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.BlockBuilder;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Merges a full backup and the incremental backups that follow it into one full backup.
 *
 * @param around the files that list the leases; a later one overrides an earlier one
 * @param parts the full backup, then the incremental backups in order
 * @param revision the last revision to include; later changes are dropped
 */
public record BackupMerger(List<ArchiveFile> around, List<BackupReader> parts, long revision)
    implements BackupContent {
  private static final Comparator<Head> ORDER =
      Comparator.comparing((Head head) -> head.version().key())
          .thenComparing(Comparator.comparingLong((Head head) -> head.version().mod()).reversed());
  private static final Comparator<LeaseHead> LEASE_ORDER =
      Comparator.comparing((LeaseHead head) -> head.lease().id(), Long::compareUnsigned)
          .thenComparing(Comparator.comparingInt(LeaseHead::file).reversed());

  /**
   * Writes the content of {@code files} up to {@code revision} to {@code out} as one backup.
   *
   * @param around the files that hold the leases of that revision
   */
  public static BackupSummary write(
      List<ArchiveFile> files, List<ArchiveFile> around, Revision revision, OutputStream out)
      throws IOException {
    BackupHeader first = files.getFirst().header();
    BackupHeader last = files.getLast().header();
    BackupHeader header = BackupHeaders.spanning(first.compactRevision(), revision, last);
    List<BackupReader> parts = new ArrayList<>();
    try {
      files.forEach(file -> parts.add(BackupReader.openAny(file.source())));
      BackupMerger content = new BackupMerger(around, parts, revision.value());
      return BackupWriter.write(FileHeader.of(header), content, () -> {}, out, true);
    } finally {
      parts.forEach(BackupReader::close);
    }
  }

  /** The next lease of the file at position {@code file}. */
  private record LeaseHead(BackedUpLease lease, int file) {}

  private void addLeases(BlockBuilder blocks) {
    List<BackupReader> readers = new ArrayList<>();
    try {
      PriorityQueue<LeaseHead> heads = new PriorityQueue<>(LEASE_ORDER);
      for (ArchiveFile file : around) {
        readers.add(BackupReader.openAny(file.source()));
        advanceLeases(readers, readers.size() - 1, heads);
      }
      long added = 0;
      for (LeaseHead head = heads.poll(); head != null; head = heads.poll()) {
        if (head.lease().id() != added) {
          blocks.add(head.lease());
          added = head.lease().id();
        }
        advanceLeases(readers, head.file(), heads);
      }
    } finally {
      readers.forEach(BackupReader::close);
    }
  }

  private static void advanceLeases(
      List<BackupReader> readers, int file, PriorityQueue<LeaseHead> heads) {
    BackedUpLease next = readers.get(file).nextLease();
    if (next != null) {
      heads.add(new LeaseHead(next, file));
    }
  }

  /** The next version of a part. */
  private record Head(KeyVersion version, BackupReader part) {}

  @Override
  public void addTo(BlockBuilder blocks) {
    addLeases(blocks);
    PriorityQueue<Head> heads = new PriorityQueue<>(ORDER);
    parts.forEach(part -> advance(part, heads));
    Bytes key = Bytes.empty();
    long mod = 0;
    for (Head head = heads.poll(); head != null; head = heads.poll()) {
      KeyVersion version = head.version();
      // Two leaders may have backed up the same change.
      boolean isAgain = version.mod() == mod && version.key().equals(key);
      if (version.mod() <= revision && !isAgain) {
        blocks.add(version);
      }
      key = version.key();
      mod = version.mod();
      advance(head.part(), heads);
    }
    parts.forEach(BackupReader::finish);
  }

  private static void advance(BackupReader part, PriorityQueue<Head> heads) {
    KeyVersion next = part.nextVersion();
    if (next != null) {
      heads.add(new Head(next, part));
    }
  }
}
