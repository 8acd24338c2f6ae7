package io.replistore.core.internal.store.backup.format;

import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Reads a backup sequentially: the leases, then the key versions, then the trailer that verifies
 * its integrity. Not thread-safe.
 *
 * <p>Every method throws {@link io.replistore.api.error.InvalidBackupException} on corruption, and
 * {@link io.replistore.api.error.StorageException} on an I/O error.
 */
public final class BackupReader implements RevisionFilter.Closing {
  private final BackupInput in;
  private final FileHeader fileHeader;
  private final BlockInput blocks;
  private final VersionCodec codec;

  private BackupReader(BackupInput in, FileHeader fileHeader) {
    this.in = in;
    this.fileHeader = fileHeader;
    this.blocks = new BlockInput(in);
    this.codec = new VersionCodec(fileHeader.header().revision().value());
  }

  public static BackupReader open(BackupSource source) {
    BackupReader reader = openAny(source);
    if (reader.fileHeader.after().isPresent()) {
      reader.close();
      throw new InvalidBackupException(
          source.name(),
          Problem.NO_BACKUP,
          "it is an incremental backup, but a full backup is required");
    }
    return reader;
  }

  public static BackupReader openChanges(BackupSource source) {
    BackupReader reader = openAny(source);
    if (reader.fileHeader.after().isEmpty()) {
      reader.close();
      throw new InvalidBackupException(
          source.name(),
          Problem.NO_BACKUP,
          "it is a full backup, but an incremental backup is required");
    }
    return reader;
  }

  /** Reads only the header of the full or incremental backup in {@code source}. */
  public static FileHeader headerOf(BackupSource source) {
    try (BackupInput in = BackupInput.open(source)) {
      return HeaderCodec.read(in);
    }
  }

  /** Opens the full or incremental backup in {@code source}. */
  public static BackupReader openAny(BackupSource source) {
    BackupInput in = BackupInput.open(source);
    try {
      BackupReader reader = new BackupReader(in, HeaderCodec.read(in));
      reader.blocks.next();
      return reader;
    } catch (RuntimeException | Error e) {
      in.close();
      throw e;
    }
  }

  /** Reads the full or incremental backup in {@code source} and verifies its integrity. */
  public static BackupSummary verify(BackupSource source) {
    try (BackupReader reader = openAny(source)) {
      return reader.finish();
    }
  }

  public BackupHeader header() {
    return fileHeader.header();
  }

  /** The next lease, in the order of their ids; null after the last one. */
  public @Nullable BackedUpLease nextLease() {
    return blocks.hasMore(BackupFormat.LEASES) ? blocks.read(BackedUpLease::read) : null;
  }

  /**
   * The next version, in key order and newest first within a key, or null at the end. Unread leases
   * are skipped.
   */
  public @Nullable KeyVersion nextVersion() {
    while (blocks.kind() == BackupFormat.LEASES) {
      blocks.next();
    }
    return blocks.hasMore(BackupFormat.VERSIONS) ? blocks.read(codec::read) : null;
  }

  /** Reads the rest of the backup and verifies its integrity. */
  public BackupSummary finish() {
    while (blocks.kind() != BackupFormat.END) {
      blocks.next();
    }
    BackupCounts counts = blocks.read(BackupCounts::read);
    in.readExactly(BackupFormat.TRAILER_BYTES - BackupFormat.DIGEST_BYTES);
    byte[] digest = in.digest();
    if (!Arrays.equals(digest, in.readExactly(BackupFormat.DIGEST_BYTES))) {
      throw in.changed("its SHA-256 digest does not match");
    }
    long bytes = in.position();
    in.checkEnd();
    return new BackupSummary(
        fileHeader.header(),
        counts.keys(),
        counts.versions(),
        counts.leases(),
        bytes,
        HexFormat.of().formatHex(digest));
  }

  @Override
  public void close() {
    blocks.close();
  }
}
