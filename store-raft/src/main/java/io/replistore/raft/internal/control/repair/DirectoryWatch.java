package io.replistore.raft.internal.control.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.backup.StateSaver;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.control.health.StallDetector;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import io.replistore.raft.internal.io.disk.KeptData;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Stops a member whose files have disappeared. Writes to deleted files still succeed, so it would
 * acknowledge writes that a restart loses. Its open files may be the last copy of the data, which
 * is therefore saved as a backup in {@link KeptData}.
 */
public final class DirectoryWatch implements AutoCloseable {
  private static final Log log = Slf4jLog.of(DirectoryWatch.class);

  private static final String BACKUP = "rescued.backup";

  /** A recursive deletion that is still running can also delete the unfinished backup. */
  private static final int ATTEMPTS = 3;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final RaftStoreConfig config;
  private final Lifecycle lifecycle;

  /** Empty on the heap, where nothing can disappear. */
  private final Optional<DirectoryDisk> directory;

  private final LocalState state;
  private final StallDetector stalls;
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private boolean isEnded;

  @GuardedBy("lock")
  private @Nullable StorageException loss;

  public DirectoryWatch(
      MemberContext context, MemberDisk disk, LocalState state, StallDetector stalls) {
    this.config = context.config();
    this.lifecycle = context.lifecycle();
    this.directory = DirectoryDisk.of(disk);
    this.state = state;
    this.stalls = stalls;
  }

  /** Blocks on the disk, but returns at once if an earlier call still does. */
  @SuppressWarnings("GuardedBy") // checkDisk runs on this thread, with the lock held
  public void check() {
    if (!lock.tryLock()) {
      return;
    }
    try {
      // A write that needed a new file may have noticed the loss first.
      StoreException failure = lifecycle.availability().failure();
      if (!isEnded && (failure == null || failure instanceof StorageException)) {
        stalls.time(this::checkDisk);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Throws if files have disappeared. Blocks until the backup is saved, which is impossible after
   * {@link #close}.
   */
  public void requireFiles() {
    lock.lock();
    try {
      if (!isEnded) {
        checkDisk();
      } else if (loss == null) {
        loss = missingFile().map(missing -> lossOf(missing, "")).orElse(null);
      }
      if (loss != null) {
        throw loss;
      }
    } finally {
      lock.unlock();
    }
  }

  /** Looks twice, because a listing can miss a file while it is being replaced. */
  private Optional<Path> missingFile() {
    return directory.flatMap(disk -> disk.missingFile().flatMap(_ -> disk.missingFile()));
  }

  private static StorageException lossOf(Path missing, String rescue) {
    return new StorageException(
        missing
            + " was deleted or replaced while this member was running. "
            + rescue
            + "Keep cleaners away from the data directory, or mount its volume again. Then restart"
            + " this member, or restore a backup if no other member has the data",
        null);
  }

  @GuardedBy("lock")
  private void checkDisk() {
    Optional<Path> missing = missingFile();
    if (missing.isPresent()) {
      isEnded = true;
      onLost(missing.get());
    } else if (stalls.isInstallingSnapshot()) {
      directory.ifPresent(DirectoryDisk::probe);
    }
  }

  @GuardedBy("lock")
  private void onLost(Path missing) {
    directory.orElseThrow().abandon();
    long revision = state.store().revision();
    Path entry = new KeptData(config.dataDirectory()).next(revision);
    Path file = entry.resolve(BACKUP);
    StorageException failure =
        lossOf(
            missing,
            "Its data, at revision "
                + revision
                + " or later, is being saved to "
                + file
                + "; the log reports the result. ");
    loss = failure;
    state.fail(failure);
    for (int attempt = 1; ; attempt++) {
      try {
        save(missing, entry);
        return;
      } catch (IOException | StoreException e) {
        if (attempt == ATTEMPTS) {
          log.error(
              "files of the data directory are gone, and the data cannot be saved store={} member={} missing={} path={} revision={}",
              config.clusterName(),
              config.self(),
              missing,
              file,
              revision,
              e);
          return;
        }
        MemberClock.sleep(RETRY_DELAY);
      }
    }
  }

  private void save(Path missing, Path entry) throws IOException {
    directory.orElseThrow().recreate();
    // After an unmount, this is another file system, which other programs need too.
    long needed = 2 * state.storageBytes().orElse(0);
    long usable = config.dataDirectory().toFile().getUsableSpace();
    if (usable < needed) {
      throw new IOException("the backup needs " + needed + " free bytes, but there are " + usable);
    }
    DurableFiles.createDirectories(entry);
    Path file = entry.resolve(BACKUP);
    try (StateCopy copy = state.store().copy()) {
      Instant now = Instant.ofEpochMilli(state.ticker().epochMillis());
      new StateSaver(config.clusterName(), config.self()).save(copy, file, now);
      log.error(
          "files of the data directory are gone; saved the data as a backup store={} member={} missing={} path={} revision={}",
          config.clusterName(),
          config.self(),
          missing,
          file,
          copy.meta().revision());
    }
  }

  /**
   * Waits for a backup in progress, which needs the state. A failed member may close before its
   * next check.
   */
  @Override
  public void close() {
    lock.lock();
    try {
      if (lifecycle.availability().failure() instanceof StorageException) {
        check();
      }
      isEnded = true;
    } finally {
      lock.unlock();
    }
  }
}
