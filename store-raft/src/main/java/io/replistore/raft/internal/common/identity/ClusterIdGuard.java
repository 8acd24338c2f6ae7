package io.replistore.raft.internal.common.identity;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import io.replistore.raft.shaded.protobuf.Message;
import java.security.SecureRandom;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Isolates members whose logs have different cluster IDs. Raft cannot distinguish their entries,
 * because both count terms and indexes from 1, so every Raft message carries its sender's ID.
 *
 * <p><b>A member has the ID of the leader whose entries it stores, and persists the ID before it
 * stores them.</b> Once the command that sets the ID is committed, the ID is certain, and the
 * member rejects votes, entries and snapshots with any other ID. Until then the ID may change with
 * the log, like any uncommitted entry: the first leader of a new cluster may have failed before any
 * member received its entries.
 */
public final class ClusterIdGuard {
  /**
   * The index of the log entry that represents a cluster's initial state, if that was not empty.
   * Its term is the same number.
   */
  public static final long BASE_INDEX = 1;

  private final Storage storage;
  private final SecureRandom random = new SecureRandom();

  /** Held while storing entries under a cluster ID that is not certain yet. */
  private final Object storing = new Object();

  private volatile ClusterId own;
  private volatile @Nullable Log log;

  /** Persists the cluster ID beside the log. */
  public interface Storage {
    ClusterId clusterId();

    /** Identifies the backup that the cluster was restored from; 0 if it started empty. */
    long base();

    /**
     * Persists the log's cluster ID. Blocks; any thread.
     *
     * @throws io.replistore.api.error.StorageException if it cannot be written
     */
    void record(ClusterId clusterId);

    /** Like {@link #record}, but the ID need not be durable before the member's first term is. */
    default void note(ClusterId clusterId) {
      record(clusterId);
    }
  }

  public interface Log {
    /** The last entry; {@link #base} if there is none. */
    long lastIndex();

    /** The entry that represents the cluster's initial state; 0 if it started empty. */
    long base();

    /** Whether the log has no entries beyond the initial state. */
    default boolean isEmpty() {
      return lastIndex() <= base();
    }

    /** The term of an entry; 0 if there is none. */
    long termOf(long index);

    long currentTerm();
  }

  public ClusterIdGuard(Storage storage) {
    this.storage = storage;
    own = storage.clusterId();
  }

  public ClusterId own() {
    return own;
  }

  /** The header of this member. The port opens a moment before it knows whether it has data. */
  public MessageHeader header(Members members) {
    int incarnation = members.incarnation(members.self()).number();
    return new MessageHeader(
        own,
        hasEntries(),
        incarnation,
        storage.base(),
        ClusterVersion.CURRENT,
        members.isConfiguredAsPeer(),
        false,
        incarnation == 0);
  }

  /** The last index in this member's log; 0 until it is loaded. */
  public long lastIndex() {
    Log present = log;
    return present == null ? 0 : present.lastIndex();
  }

  /** Whether this member holds a log entry, or has held one. */
  public boolean hasEntries() {
    Log present = log;
    return own.isCertain() || (present != null && !present.isEmpty());
  }

  /**
   * Sets the log, before this member participates in Raft.
   *
   * @param isFounder whether this member may bootstrap a cluster if it has no entries
   */
  public void onLoaded(Log loaded, boolean isFounder) {
    log = loaded;
    if (isFounder && own.id() == 0 && loaded.isEmpty()) {
      note(ClusterId.ofNewCluster(random));
    }
  }

  /** Forgets the ID of a log without entries, after its Raft node has stopped. */
  public void onWithdrawn() {
    log = null;
    note(ClusterId.NONE);
  }

  private synchronized void note(ClusterId next) {
    storage.note(next);
    own = next;
  }

  /**
   * Handles a Raft request unless its cluster ID conflicts with this member's.
   *
   * @return the rejection reason; empty if the request was handled
   */
  public Optional<String> admit(Message request, Runnable handling) {
    long theirs = RaftExtensions.CLUSTER_ID.numberIn(request);
    if (own.isCertain()) {
      if (theirs != own.id()) {
        return Optional.of(another(theirs));
      }
      handling.run();
      return Optional.empty();
    }
    if (request instanceof AppendEntriesRequest) {
      synchronized (storing) {
        return admitUncertain(request, theirs, handling);
      }
    }
    return admitUncertain(request, theirs, handling);
  }

  private Optional<String> admitUncertain(Message request, long theirs, Runnable handling) {
    if (theirs != own.id() && !follow(request, theirs)) {
      return Optional.of(another(theirs));
    }
    handling.run();
    return Optional.empty();
  }

  private String another(long theirs) {
    return "cluster ID mismatch: the receiver has "
        + ClusterId.text(own.id())
        + ", the sender "
        + ClusterId.text(theirs);
  }

  /** Adopts the leader's cluster ID if its entries will be stored; false if they must not be. */
  private boolean follow(Message request, long theirs) {
    Log present = log;
    if (present == null) {
      return false;
    }
    boolean isEmpty = present.isEmpty();
    if (!isEmpty && !ClusterId.isOfNewCluster(own.id()) && ClusterId.isOfNewCluster(theirs)) {
      // An older release wrote this log, and the other members have since bootstrapped again.
      // The log has committed entries even while the ID of its migration is uncertain.
      return false;
    }
    if (request instanceof InstallSnapshotRequest) {
      take(theirs);
    } else if (request instanceof AppendEntriesRequest append && isNext(append, present)) {
      if (!isEmpty && ClusterId.isOfNewCluster(own.id()) && !replacesAll(append, present)) {
        return false;
      }
      if (append.getEntriesCount() > 0) {
        take(theirs);
      }
    }
    return true;
  }

  /** Whether Raft will accept the entries; otherwise the leader retries with earlier ones. */
  private static boolean isNext(AppendEntriesRequest append, Log log) {
    return append.getTerm() >= log.currentTerm()
        && log.termOf(append.getPrevLogIndex()) == append.getPrevLogTerm();
  }

  /**
   * Whether all existing entries are replaced. Entries with different cluster IDs only match by
   * coincidence.
   */
  private static boolean replacesAll(AppendEntriesRequest append, Log log) {
    return append.getPrevLogIndex() == log.base()
        && (append.getEntriesCount() == 0
            || append.getEntries(0).getTerm() != log.termOf(log.base() + 1));
  }

  private synchronized void take(long id) {
    if (!own.isCertain()) {
      set(new ClusterId(id, false));
    }
  }

  /** The ID for the member table. A log of release 0.1.0 has none, so it gets one now. */
  public synchronized long offer() {
    if (own.id() == 0) {
      set(ClusterId.ofExistingCluster(random));
    }
    return own.id();
  }

  /** Called with the ID in the replicated member table; 0 if it has none yet. */
  public synchronized void onCommitted(long id) {
    if (id == 0 || own.equals(new ClusterId(id, true))) {
      return;
    }
    if (own.isCertain()) {
      throw new CorruptionException(
          "cluster ID mismatch: the data has "
              + ClusterId.text(id)
              + ", but the member belongs to "
              + ClusterId.text(own.id()));
    }
    set(new ClusterId(id, true));
  }

  private synchronized void set(ClusterId next) {
    storage.record(next);
    own = next;
  }
}
