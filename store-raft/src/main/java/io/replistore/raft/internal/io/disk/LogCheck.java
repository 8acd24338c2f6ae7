package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataLostException;
import io.replistore.core.internal.store.storage.rocksdb.NativePaths;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbFailures;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.LogStorageOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.NodeOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.SnapshotStorage;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Checks, before a Raft node starts, whether its directory still contains everything that the
 * member has acknowledged. A member that has lost acknowledged entries or a vote could make the
 * cluster lose data, so it must not start.
 */
final class LogCheck extends DefaultJRaftServiceFactory {
  private final DataDirectory directory;
  private final boolean isOnlyVoter;
  private final long appliedIndex;
  private final SnapshotAdmission admission;
  private final RaftStorage.LogListener listener;

  /** The term of the last entry, once the log is open. */
  private long logTerm;

  private volatile @Nullable ReportingLogStorage storage;

  /**
   * Checks {@code directory}.
   *
   * @param isOnlyVoter whether this member is a quorum by itself
   * @param appliedIndex the last log index reflected in the state
   * @param listener notified of log events and of failures in the snapshot directory
   */
  LogCheck(
      DataDirectory directory,
      boolean isOnlyVoter,
      long appliedIndex,
      RaftStorage.LogListener listener) {
    this.directory = directory;
    this.isOnlyVoter = isOnlyVoter;
    this.appliedIndex = appliedIndex;
    this.listener = listener;
    this.admission = new SnapshotAdmission(directory.snapshotDirectory());
  }

  @Override
  public SnapshotStorage createSnapshotStorage(NodeOptions options) {
    return new ReportingSnapshotStorage(options, admission, listener::onFailure);
  }

  @Override
  public LogStorage createLogStorage(String uri, RaftOptions options) {
    ReportingLogStorage created = new CheckedLogStorage(uri, options);
    storage = created;
    return created;
  }

  void limitFiles(long bytes) {
    Optional.ofNullable(storage).ifPresent(opened -> opened.limitFiles(bytes));
  }

  boolean entriesExceed(long bytes) {
    return Optional.ofNullable(storage).filter(opened -> opened.entriesExceed(bytes)).isPresent();
  }

  SnapshotAdmission admission() {
    return admission;
  }

  /** A file that the open log needs, and that no longer exists. */
  Optional<Path> missingFile() {
    return Optional.ofNullable(storage).flatMap(ReportingLogStorage::missingFile);
  }

  private final class CheckedLogStorage extends ReportingLogStorage {
    CheckedLogStorage(String uri, RaftOptions options) {
      super(uri, options, listener);
    }

    @Override
    void beforeOpen() {
      if (!isNew(directory.newestSnapshotIndex())) {
        checkFamilies(directory.logDirectory());
      }
    }

    @Override
    public boolean init(LogStorageOptions options) {
      long snapshotIndex = directory.newestSnapshotIndex();
      checkFiles(snapshotIndex);
      boolean ready = super.init(options);
      checkEnd(Math.max(getLastLogIndex(), snapshotIndex));
      checkStart(getFirstLogIndex(), snapshotIndex);
      LogEntry last = getEntry(getLastLogIndex());
      logTerm = last == null ? 0 : last.getId().getTerm();
      return ready;
    }
  }

  /** The node calls this after it has opened the log. */
  @Override
  public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
    return new VoteFile(directory, logTerm, listener);
  }

  private boolean isNew(long snapshotIndex) {
    long base = directory.identity().base() == 0 ? 0 : ClusterIdGuard.BASE_INDEX;
    return !directory.identity().hasParticipated() && Math.max(appliedIndex, snapshotIndex) <= base;
  }

  private void checkFiles(long snapshotIndex) {
    if (isNew(snapshotIndex)) {
      return;
    }
    if (!directory.hasLog()) {
      throw new DataLostException("the Raft log is missing");
    }
    if (!directory.hasMeta()) {
      throw new DataLostException("the vote file is missing");
    }
  }

  /**
   * RocksDB accepts a truncated manifest, and jraft would create the column family of the
   * configuration entries again, empty. The member would then use an old configuration, in which it
   * may be a quorum by itself.
   */
  private static void checkFamilies(Path log) {
    try (Options options = new Options()) {
      if (RocksDB.listColumnFamilies(options, NativePaths.of(log)).size() == 1) {
        throw new DataLostException("the Raft log has lost its configuration entries");
      }
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(log, e);
    }
  }

  /** jraft rejects such a gap too, but does not distinguish it from its other failures. */
  private static void checkStart(long first, long snapshotIndex) {
    if (first > snapshotIndex + 1) {
      throw new CorruptionException(
          "the Raft log starts at index "
              + first
              + ", but the newest snapshot ends at index "
              + snapshotIndex);
    }
  }

  /**
   * Throws if the log ends before the entries that the data already contains. This is only checked
   * for a single voter. With several voters it can happen legitimately: a leader may apply an entry
   * that a majority has in its logs before its own log is synced, and then crash. It gets the
   * missing entries back from the others.
   */
  private void checkEnd(long last) {
    long needed = Math.max(directory.identity().index(), isOnlyVoter ? appliedIndex : 0);
    if (last < needed) {
      throw new DataLostException(
          "the Raft log ends at index " + last + ", but this member had reached index " + needed);
    }
  }
}
