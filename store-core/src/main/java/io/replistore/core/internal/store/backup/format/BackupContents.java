package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * A backup opened for inspection. If the source supports random access, keys are found without
 * reading the whole file. Thread-safe.
 */
public final class BackupContents {
  private final BackupSource source;
  private final BackupHeader header;
  private final BlockIndex blockIndex;

  private BackupContents(BackupSource source, BackupHeader header, BlockIndex blockIndex) {
    this.source = source;
    this.header = header;
    this.blockIndex = blockIndex;
  }

  /**
   * Opens the backup in {@code source}.
   *
   * @throws InvalidBackupException if it is not a backup, or if corruption is detected
   */
  public static BackupContents open(BackupSource source) {
    BackupHeader header;
    try (BackupReader reader = BackupReader.open(source)) {
      header = reader.header();
    }
    try {
      OptionalLong size = source.size();
      BlockIndex blockIndex =
          size.isEmpty() ? new BlockIndex() : readIndex(source, size.getAsLong());
      return new BackupContents(source, header, blockIndex);
    } catch (InvalidBackupException e) {
      // A full read either finds the exact problem or, if bytes were appended, the real end.
      return new BackupContents(source, header, readIndex(source, verify(source).bytes()));
    } catch (IOException e) {
      throw BackupInput.failure(source.name(), e);
    }
  }

  private static BlockIndex readIndex(BackupSource source, long size) {
    try {
      long trailer = Math.max(0, size - BackupFormat.TRAILER_BYTES);
      long offset;
      try (BackupInput in = new BackupInput(source.name(), source.openAt(trailer))) {
        offset = ByteBuffer.wrap(in.readExactly(8)).getLong();
        if (offset < 0 || offset > trailer) {
          throw in.changed("its trailer has an invalid offset for the marks block");
        }
      }
      try (BlockInput blocks = open(source, offset)) {
        if (blocks.kind() != BackupFormat.MARKS) {
          throw new InvalidBackupException(
              source.name(), Problem.CHANGED, "its trailer does not point to the marks block");
        }
        return blocks.read(BlockIndex::read);
      }
    } catch (IOException e) {
      throw BackupInput.failure(source.name(), e);
    }
  }

  private static BlockInput open(BackupSource source, long offset) throws IOException {
    BlockInput blocks = new BlockInput(new BackupInput(source.name(), source.openAt(offset)));
    try {
      blocks.next();
      return blocks;
    } catch (RuntimeException | Error e) {
      blocks.close();
      throw e;
    }
  }

  public BackupHeader header() {
    return header;
  }

  /** Reads the whole backup and verifies its integrity. */
  public BackupSummary verify() {
    return verify(source);
  }

  private static BackupSummary verify(BackupSource source) {
    try (BackupReader reader = BackupReader.open(source)) {
      return reader.finish();
    }
  }

  /**
   * Checks that {@code revision} can be read from the backup.
   *
   * @throws CompactedException if the revision is older than its history
   * @throws FutureRevisionException if the revision is newer than the backup
   */
  public static void checkReadable(BackupHeader header, Revision revision) {
    if (revision.isAfter(header.revision())) {
      throw new FutureRevisionException(revision, header.revision());
    }
    if (!header.isReadableAt(revision)) {
      throw new CompactedException(revision, header.compactRevision().orElseThrow());
    }
  }

  /**
   * The keys from {@code start} on, as of {@code revision}. The caller closes the result.
   *
   * @throws CompactedException if the revision is older than the backup's history
   * @throws FutureRevisionException if the revision is newer than the backup
   */
  public RevisionFilter keys(Bytes start, Revision revision) {
    checkReadable(header, revision);
    long offset = blockIndex.before(start);
    if (offset < 0) {
      BackupReader reader = BackupReader.open(source);
      return new RevisionFilter(reader::nextVersion, start, revision.value(), reader);
    }
    try {
      BlockInput blocks = open(source, offset);
      VersionCodec codec = new VersionCodec(header.revision().value());
      return new RevisionFilter(
          () -> blocks.hasMore(BackupFormat.VERSIONS) ? blocks.read(codec::read) : null,
          start,
          revision.value(),
          blocks);
    } catch (IOException e) {
      throw BackupInput.failure(source.name(), e);
    }
  }
}
