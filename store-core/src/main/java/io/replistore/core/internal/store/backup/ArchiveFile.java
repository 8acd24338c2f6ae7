package io.replistore.core.internal.store.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.BackupTarget;
import io.replistore.core.internal.store.backup.format.BackupReader;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.backup.format.FileHeader;
import java.time.Instant;
import java.util.Comparator;

/**
 * A scheduled backup file with a valid header.
 *
 * @param name its name in the target
 * @param fileHeader its header
 * @param source its content
 */
public record ArchiveFile(BackupName name, FileHeader fileHeader, BackupSource source) {
  /** Orders the files of one cluster by revision, because any member's clock may be wrong. */
  public static final Comparator<ArchiveFile> NEWEST_FIRST =
      Comparator.comparing(ArchiveFile::revision)
          .thenComparing(ArchiveFile::time)
          .thenComparing(file -> file.name().text())
          .reversed();

  /**
   * Reads the header of the file {@code name}.
   *
   * @throws io.replistore.api.error.InvalidBackupException if the header is damaged
   * @throws io.replistore.api.error.StorageException if it cannot be read
   */
  public static ArchiveFile read(BackupTarget target, BackupName name) {
    BackupSource source = BackupSource.of(name.text(), () -> target.read(name.text()));
    return new ArchiveFile(name, BackupReader.headerOf(source), source);
  }

  public BackupHeader header() {
    return fileHeader.header();
  }

  public Revision revision() {
    return header().revision();
  }

  /** The cluster ID, or {@code none}. */
  public String clusterId() {
    return header().clusterId().orElse("none");
  }

  public boolean isFull() {
    return fileHeader.after().isEmpty();
  }

  /**
   * When writing started, by the writer's clock. The name is chosen just before the header is
   * written, but release 0.2.0 dated names into the future once any clock had been ahead.
   */
  public Instant time() {
    return name.time().isBefore(header().createdAt()) ? name.time() : header().createdAt();
  }

  /** Reads the whole file and verifies its integrity. Throws the exceptions of {@link #read}. */
  public BackupSummary verify() {
    return BackupReader.verify(source);
  }
}
