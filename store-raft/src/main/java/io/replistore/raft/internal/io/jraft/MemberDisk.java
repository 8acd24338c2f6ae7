package io.replistore.raft.internal.io.jraft;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.notes.Notes;
import io.replistore.raft.shaded.alipay.sofa.jraft.JRaftServiceFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * The persistent storage of one member, which is locked until {@link #close}. All implementations
 * lose the same things in a crash: entries of the log, terms and votes that were not synced, and
 * data that was not flushed. Methods that write throw {@link
 * io.replistore.api.error.StorageException} if they cannot.
 */
public interface MemberDisk extends ClusterIdGuard.Storage, AutoCloseable {
  /** Opens the data. The caller closes it before this. */
  OrderedStorage openState();

  RaftPaths raftPaths();

  /**
   * Creates the factory for jraft's storages: log, term and vote, and snapshots.
   *
   * @param isOnlyVoter whether this member is a quorum by itself
   * @param appliedIndex the last log index reflected in the state
   * @param listener notified of log events
   */
  JRaftServiceFactory raftStorages(boolean isOnlyVoter, long appliedIndex, LogListener listener);

  /** Notified of log events, on the thread that uses the log. */
  @FunctionalInterface
  interface LogListener {
    /** The log can no longer be read or written because of {@code cause}. */
    void onFailure(StoreException cause);

    /** A write of entries has begun, or has ended with any result. */
    default void onSyncing(boolean isSyncing) {}

    /** Entries were written and synced, which took {@code nanos}. */
    default void onSynced(long nanos) {}

    /** The calling thread begins to read an entry, or has ended with any result. */
    default void onReading(boolean isReading) {}

    /** The calling thread begins to save a term or vote, or has ended with any result. */
    default void onSavingVote(boolean isSaving) {}
  }

  /** The entry that represents the cluster's initial state; 0 if it started empty. */
  default long baseIndex() {
    return base() == 0 ? 0 : ClusterIdGuard.BASE_INDEX;
  }

  /** The last index in the newest snapshot, 0 without one. */
  long newestSnapshotIndex();

  /** The approximate size of the log files in bytes; 0 if there are none. */
  long logBytes();

  /** The size of the snapshot that is being received or saved; 0 if unknown. */
  default long unfinishedSnapshotBytes() {
    return 0;
  }

  /**
   * Records that this member has the committed entry {@code index}. A later start fails if it is
   * missing. Blocks; any thread.
   */
  void record(long index);

  /**
   * The number of the {@link io.replistore.core.internal.store.members.Incarnation} that owns this
   * storage; 0 if the member has not participated in Raft yet and the incarnation is undecided.
   */
  int incarnation();

  /** Records which incarnation keeps its data here. Blocks; any thread. */
  void recordIncarnation(int incarnation);

  /** Like {@link #recordIncarnation}, but it need not be durable before the first term is. */
  default void noteIncarnation(int incarnation) {
    recordIncarnation(incarnation);
  }

  /** The oldest version that can open this storage. */
  ClusterVersion version();

  /**
   * Makes releases older than {@code version} reject this storage, if it outlives the process. May
   * block; any thread.
   */
  default void recordVersion(ClusterVersion version) {}

  CommitMarks.Storage commitMarks();

  Notes notes();

  /**
   * Keeps a copy of the state until an operator removes it, if this storage outlives the process.
   *
   * @param checkpoint writes the state into a new directory
   */
  default void keepState(Consumer<Path> checkpoint, long revision) {}

  /**
   * A file or directory that the next start needs, and that was deleted or replaced since this
   * storage was opened. Blocks; one thread at a time.
   */
  default Optional<Path> missingFile() {
    return Optional.empty();
  }

  /** Returns once the disk has responded to a sync, successfully or not. */
  default void probe() {}

  /** Stops recording progress, because the path may now lead to another directory. */
  default void abandon() {}

  /** Makes an abandoned directory exist and look used, so that it never leads to a bootstrap. */
  default void recreate() throws IOException {}

  /** The total size of the files, which changes while they are written. Blocks; any thread. */
  default long fileBytes() {
    return 0;
  }

  /** The size of the files of one table of the state. */
  default long tableBytes(Table table) {
    return 0;
  }

  /** The part of {@link #tableBytes} that is keys; an estimate. Blocks; any thread. */
  default long keyBytes(Table table) {
    return 0;
  }

  /** The size of the tables that only the newest snapshot still holds. Blocks; any thread. */
  default long obsoleteBytes() {
    return 0;
  }

  /**
   * Whether the entries in the log's files take more than {@code bytes}. Unlike {@link #logBytes},
   * this ignores truncated entries. Reads up to that many bytes; any thread.
   */
  default boolean logEntriesExceed(long bytes) {
    return false;
  }

  /**
   * Pauses the background merges that might write more than {@code bytes}, and resumes the others.
   * Blocks.
   */
  default void limitMerges(long bytes) {}

  /** The free space of the volume; empty if it is unknown. Blocks; any thread. */
  default OptionalLong freeBytes() {
    return OptionalLong.empty();
  }

  /** The size of the volume; the largest number if it is unknown. Blocks; any thread. */
  default long volumeBytes() {
    return Long.MAX_VALUE;
  }

  /** The heap that the state may take; 0 if it is not on the heap, or has no limit. */
  default long heapBytes() {
    return 0;
  }

  /** A snapshot begins, after which the log is truncated. */
  default void onSnapshot(Future<?> finished) {}

  /**
   * Keeps new log files below about {@code bytes}, because space is freed by whole files. Blocks.
   */
  default void limitLogFiles(long bytes) {}

  /** Why the leader's snapshot does not fit, while this member keeps rejecting it. Never blocks. */
  default Optional<String> snapshotRejection() {
    return Optional.empty();
  }

  /** Whether that rejection is for the snapshot's size. Never blocks. */
  default boolean isSnapshotTooLarge() {
    return false;
  }

  /** Releases the storage. Idempotent. */
  @Override
  void close();

  /**
   * Names that only the storages of {@link #raftStorages} interpret.
   *
   * @param meta the term and the vote
   * @param snapshots a directory for snapshots
   */
  record RaftPaths(String log, String meta, String snapshots) {}
}
