package io.replistore.core.internal.store.backup;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.BackupFailedException;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.backup.format.BackupHeaders;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.storage.OrderedStorage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Backs up a storage that serves no requests.
 *
 * @param cluster the name of the storage's cluster
 * @param member the member that owns the storage
 */
public record StateSaver(String cluster, MemberId member) {
  /**
   * Writes the content of {@code storage} to {@code file}.
   *
   * @param now the creation time to record in the header
   * @throws BackupFailedException if the file cannot be written
   */
  public BackupSummary save(OrderedStorage storage, Path file, BackupOptions options, Instant now) {
    try (StateCopy state = StateCopy.of(storage)) {
      return save(state, file, options, now);
    }
  }

  /** The same for the state of a member that has stopped, with its history. */
  public BackupSummary save(StateCopy state, Path file, Instant now) {
    return save(state, file, BackupOptions.DEFAULT, now);
  }

  private BackupSummary save(StateCopy state, Path file, BackupOptions options, Instant now) {
    try {
      return BackupFile.write(file, out -> write(state, out, options, now));
    } catch (IOException e) {
      throw new BackupFailedException(file.toString(), e);
    }
  }

  private BackupSummary write(StateCopy state, OutputStream out, BackupOptions options, Instant now)
      throws IOException {
    BackupHeader header = BackupHeaders.of(state, cluster, member, options.withHistory(), now);
    long readableFrom = header.compactRevision().map(Revision::value).orElse(-1L);
    return BackupWriter.write(
        FileHeader.of(header),
        new StoredState(state, readableFrom, MemoryBudget.onHeap()),
        () -> {},
        new ThrottledOutput(out, options.bytesPerSecondMax()),
        true);
  }
}
