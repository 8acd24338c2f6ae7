package io.replistore.raft.internal.control.recovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.error.AmbiguousBackupException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.Log;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.backup.TimedTarget;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.identity.BaseIds;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code restoreFrom}. The backup is restored into a staging directory, so the member
 * stays empty, and can still join a cluster, until all initial members have the same backup.
 */
public final class StagedRestore implements AutoCloseable {
  private static final Log log = Slf4jLog.of(StagedRestore.class);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  private final RaftStoreConfig config;
  private final BackupTarget target;
  private final BackupArchive archive;
  private final DirectoryDisk disk;
  private final Executor executor;

  @GuardedBy("this")
  private @Nullable Thread reader;

  @GuardedBy("this")
  private @Nullable Staged staged;

  @GuardedBy("this")
  private boolean isClosed;

  private record Staged(Path directory, BackupSummary summary, long base) {}

  /**
   * Creates the stage.
   *
   * @param executor runs the restore, which blocks
   * @param targetCalls calls {@code target}, which may hang
   */
  public StagedRestore(
      RaftStoreConfig config,
      BackupTarget target,
      DirectoryDisk disk,
      Executor executor,
      ExecutorService targetCalls) {
    this.config = config;
    this.target = target;
    this.archive =
        new BackupArchive(
            new TimedTarget(target, targetCalls, STALL_TIMEOUT), config.clusterName());
    this.disk = disk;
    this.executor = executor;
  }

  /**
   * Reads the target in the background. One call at a time.
   *
   * @return identifies the prepared state; 0 if the target has no backup
   */
  public CompletableFuture<Long> prepare() {
    return CompletableFuture.supplyAsync(this::read, executor);
  }

  private long read() {
    beginReading();
    try {
      requireDirectory();
      if (!archive.clusters().isEmpty()) {
        return stage();
      }
      if (config.neverBootstraps()) {
        throw new InvalidConfigException(
            "restoreFrom",
            config.clusterName(),
            "has no backup of this cluster, and neverBootstraps() prevents an empty one");
      }
      log.warn(
          "the target of restoreFrom has no backup of this cluster store={} member={}",
          config.clusterName(),
          config.self());
      return 0;
    } catch (AmbiguousBackupException e) {
      throw new InvalidConfigException(
          "restoreFrom",
          e.clusters().toString(),
          "has backups of several cluster IDs, and none succeeds the others; move the unwanted"
              + " files out of the target, or restore with the CLI");
    } catch (IOException e) {
      throw new StorageException("cannot stage the backup in the data directory", e);
    } finally {
      endReading();
    }
  }

  /** A folder lists a missing directory as empty, but it may be a typo or an unmounted volume. */
  private void requireDirectory() {
    if (target instanceof BackupFolder folder && !Files.isDirectory(folder.directory())) {
      throw new InvalidConfigException(
          "restoreFrom",
          folder.directory().toString(),
          "must be an existing directory; mount it, or create it if this is a new cluster");
    }
  }

  private synchronized void beginReading() {
    requireOpen();
    reader = Thread.currentThread();
  }

  private synchronized void endReading() {
    reader = null;
    Thread.interrupted(); // The thread belongs to a pool.
  }

  @GuardedBy("this")
  private void requireOpen() {
    if (isClosed) {
      throw new StoreClosedException();
    }
  }

  private long stage() throws IOException {
    Path directory = newDirectory();
    try {
      Path file = directory.resolve("assembled.backup");
      BackupSummary _ = archive.assemble(file);
      BackupSummary summary =
          BackupRestore.restore(config, directory, file, RestoreOptions.DEFAULT).summary();
      FileRetries.SYSTEM.delete(file);
      long base = BaseIds.automatic(DirectoryDisk.baseOf(directory));
      keep(new Staged(directory, summary, base));
      return base;
    } catch (IOException | RuntimeException | Error e) {
      delete(directory);
      throw e;
    }
  }

  private synchronized Path newDirectory() throws IOException {
    requireOpen();
    return disk.newStagingDirectory();
  }

  private synchronized void keep(Staged complete) {
    requireOpen();
    staged = complete;
  }

  /** Makes the prepared backup the member's initial state. Its Raft node must not have started. */
  public synchronized void commit() {
    Staged complete = staged;
    if (complete == null) {
      throw new StoreClosedException();
    }
    disk.adopt(complete.directory(), complete.base());
    BackupSummary summary = complete.summary();
    log.warn(
        "no cluster exists, so the newest backup is restored; later writes are lost store={} member={} backupClusterId={} revision={} createdAt={} keys={}",
        config.clusterName(),
        config.self(),
        summary.header().clusterId().orElse("none"),
        summary.revision().value(),
        summary.header().createdAt(),
        summary.keys());
  }

  /** Stops reading the target, and deletes the staging directory. Idempotent. */
  @Override
  public synchronized void close() {
    isClosed = true;
    if (reader != null) {
      reader.interrupt();
    }
    if (staged != null) {
      delete(staged.directory());
      staged = null;
    }
  }

  private static void delete(Path directory) {
    try {
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      log.warn("cannot delete a staged backup until the next start path={}", directory, e);
    }
  }
}
