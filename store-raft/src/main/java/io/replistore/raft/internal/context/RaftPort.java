package io.replistore.raft.internal.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.core.command.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Access to the Raft node of this member for proposals and reads. No call blocks. */
public interface RaftPort {
  /**
   * Hands an entry to the log, if this member leads in {@code term}. {@code listener} is told
   * exactly once what has become of it, on any thread.
   *
   * @param entry one command, or several as {@code CommandCodec#join} puts them together
   */
  void propose(byte[] entry, long term, EntryListener listener);

  /**
   * Begins a ReadIndex round: a quorum confirms the leader, and this member applies everything that
   * was committed before. Calls {@code listener} exactly once, on any thread except the apply
   * thread. This has no timeout of its own.
   */
  void readIndex(ReadListener listener);

  /**
   * Has a quorum confirm that this member leads in {@code term}. Unlike {@link #readIndex}, this
   * does not wait for anything to be applied, however much is committed. Calls {@code listener}
   * exactly once, on any thread except the apply thread.
   */
  void confirmLeader(long term, ReadListener listener);

  /**
   * Tells {@code others} what is committed, if this member leads.
   *
   * @return those who do not hear of all, because they have not acknowledged the newest entries yet
   */
  List<MemberId> announceCommit(List<MemberId> others);

  /** Whether the node leads, as far as it knows, and is not handing over. */
  boolean isLeading();

  /** The newest entry that the node knows to be committed. */
  long committedIndex();

  /** The newest entry whose effects can be read at this member. */
  long appliedIndex();

  /** How many entries were handed to the log by now. */
  long proposedCount();

  /** Is told what has become of an entry. */
  interface EntryListener {
    /**
     * This member has applied the entry.
     *
     * @param outcomes one for each command, in their order
     */
    void onApplied(List<Outcome> outcomes);

    /**
     * The same on the apply thread, if it is less work than to wake another one. Must neither block
     * nor throw.
     *
     * @return false if nothing was done, so that {@link #onApplied} has to follow
     */
    default boolean onAppliedAtOnce(List<Outcome> outcomes) {
      return false;
    }

    /**
     * The entry is certainly not in the log.
     *
     * @param failure the failure to report; null if the proposal should be repeated, because the
     *     leader is changing
     */
    void onNotProposed(@Nullable StoreException failure);

    /** The entry may be in a log, and it is not known whether it will be applied. */
    void onUnknown(String reason);
  }

  /** Is told the result of a ReadIndex round. */
  @FunctionalInterface
  interface ReadListener {
    /** Whether the round succeeded; if not, another one may. */
    void onRead(boolean success);
  }
}
