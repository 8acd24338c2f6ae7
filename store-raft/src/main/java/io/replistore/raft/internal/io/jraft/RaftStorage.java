package io.replistore.raft.internal.io.jraft;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.shaded.alipay.sofa.jraft.JRaftServiceFactory;

/**
 * The log, the vote, the snapshots, the state and the identity of one member. Methods that write
 * throw {@link io.replistore.api.error.StorageException} if they cannot.
 */
public interface RaftStorage extends ClusterIdGuard.Storage {
  /** Opens the data. The caller closes it before the disk. */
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
  void recordVersion(ClusterVersion version);

  CommitMarks.Storage commitMarks();

  /**
   * Names that only the storages of {@link #raftStorages} interpret.
   *
   * @param meta the term and the vote
   * @param snapshots a directory for snapshots
   */
  record RaftPaths(String log, String meta, String snapshots) {}
}
