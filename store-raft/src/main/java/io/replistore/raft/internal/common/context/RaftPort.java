package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.raft.internal.common.wire.CommitPoint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Access to the Raft node of this member for proposals and reads. No call blocks. */
public interface RaftPort {
  /**
   * Proposes an entry if this member is the leader in {@code term}. {@code listener} is notified of
   * the outcome exactly once, on any thread.
   *
   * @param entry one command, or several combined by {@code CommandCodec#join}
   */
  void propose(byte[] entry, long term, EntryListener listener);

  /**
   * Begins a ReadIndex round: a quorum confirms the leader, and this member applies everything that
   * was committed before. Calls {@code listener} exactly once, on any thread except the apply
   * thread. This has no timeout of its own.
   */
  void readIndex(ReadListener listener);

  /**
   * Confirms with a quorum that this member is the leader in {@code term}. Unlike {@link
   * #readIndex}, this does not wait for committed entries to be applied. Calls {@code listener}
   * exactly once, on any thread except the apply thread.
   */
  void confirmLeader(long term, ReadListener listener);

  /**
   * Notifies {@code member} that {@code entry}, which this member has appended as the leader, is
   * committed.
   */
  void announceCommit(MemberId member, CommitPoint entry);

  /** Lets this follower apply what {@code commit} covers, as far as it has received it. */
  void commit(CommitPoint commit);

  /** Whether the node considers itself the leader and is not transferring leadership. */
  boolean isLeading();

  /** The newest entry that this leader has committed, or has promised to a follower. */
  long leaderReadIndex();

  /** The newest entry whose effects can be read at this member. */
  long appliedIndex();

  long proposedCount();

  /** Notified of a proposal that this member does not apply. */
  interface FailureListener {
    /**
     * The proposal is certainly not in the log.
     *
     * @param failure the failure to report; null if the proposal should be retried, because the
     *     leader is changing
     */
    void onNotProposed(@Nullable StoreException failure);

    /** The proposal may be in a log, and it is not known whether it will be applied. */
    void onUnknown(String reason);
  }

  interface EntryListener extends FailureListener {
    /**
     * Whether a follower waits for the entry, and should commit it without the leader if it may.
     */
    default boolean wantsEarlyCommit() {
      return false;
    }

    /**
     * This member has applied the entry.
     *
     * @param outcomes one for each command, in their order
     */
    void onApplied(List<Outcome> outcomes);

    /**
     * Like {@link #onApplied}, but on the apply thread, if that is cheaper than waking another
     * thread. Must neither block nor throw.
     *
     * @return false if nothing was done, so that {@link #onApplied} must follow
     */
    default boolean onAppliedInline(List<Outcome> outcomes) {
      return false;
    }
  }

  @FunctionalInterface
  interface ReadListener {
    /** Whether the round succeeded; if not, another one may. */
    void onRead(boolean success);
  }
}
