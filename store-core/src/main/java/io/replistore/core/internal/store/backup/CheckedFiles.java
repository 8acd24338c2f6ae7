package io.replistore.core.internal.store.backup;

import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.BackupTarget;
import io.replistore.core.internal.store.backup.format.BackupReader;
import io.replistore.core.internal.store.backup.format.BackupSource;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

/** Writes backups to a target and verifies each by reading it back. */
public final class CheckedFiles {
  private CheckedFiles() {}

  /**
   * Writes the new file {@code name}. If writing or verification fails, the file is deleted,
   * because a target may report a failure after it has stored the file.
   */
  public static BackupSummary write(
      BackupTarget target, String name, BackupFile.Content<BackupSummary> maker)
      throws IOException {
    try {
      return writeAndRead(target, name, maker);
    } catch (IOException | RuntimeException | Error e) {
      try {
        target.delete(name);
      } catch (IOException | RuntimeException notDeleted) {
        e.addSuppressed(notDeleted);
      }
      throw e;
    }
  }

  private static BackupSummary writeAndRead(
      BackupTarget target, String name, BackupFile.Content<BackupSummary> maker)
      throws IOException {
    AtomicReference<BackupSummary> written = new AtomicReference<>();
    target.write(name, out -> written.set(maker.writeTo(out)));
    BackupSummary read = BackupReader.verify(BackupSource.of(name, () -> target.read(name)));
    if (!read.equals(written.get())) {
      throw new IOException(
          "the backup read back from the target differs from the one written: " + name);
    }
    return read;
  }
}
