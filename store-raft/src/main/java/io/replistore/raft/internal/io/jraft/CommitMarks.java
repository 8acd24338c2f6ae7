package io.replistore.raft.internal.io.jraft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Remembers how far this member has applied its log, so that a start after a crash can replay that
 * much without a leader. The state has no write-ahead log, and falls back to its last flush.
 *
 * <p>A mark names a committed entry. A log entry with the mark's term and at most its index comes
 * from the same leader, so by Raft's log matching that entry is committed too, as are all earlier
 * entries. No other entry is replayed, and so a mark that is outdated or lost only shortens the
 * replay.
 *
 * <p>A member can apply entries before its own log has stored them. The log may then end in an
 * earlier term, so each of the recent terms keeps a mark.
 */
public final class CommitMarks {
  public static final int COUNT_MAX = 4;

  private final Storage storage;

  /** Oldest first. Used by the apply thread once the node has started. */
  private final List<AppliedEntry> marks;

  private volatile long replayIndex;

  /** Keeps the marks of one log. A failure is logged, and loses only marks. */
  public interface Storage {
    List<AppliedEntry> load();

    /** The marks survive a crash of the process. Called for each batch, and so must not sync. */
    void save(List<AppliedEntry> marks);

    /** Lets the saved marks survive a power failure, if a sync is due. Blocks; any thread. */
    void syncIfDue();
  }

  public CommitMarks(Storage storage) {
    this.storage = storage;
    marks = new ArrayList<>(storage.load());
  }

  /**
   * Finds the last entry of a starting node's log that the marks prove committed; 0 if there is
   * none.
   *
   * @param termOf the term of an entry; 0 if the log lacks the entry
   */
  public long findCommitted(long lastIndex, LongUnaryOperator termOf) {
    long committed = 0;
    for (AppliedEntry mark : marks) {
      long index = Math.min(mark.index(), lastIndex);
      if (termOf.applyAsLong(index) == mark.term()) {
        committed = Math.max(committed, index);
      }
    }
    replayIndex = committed;
    return committed;
  }

  /** The result of {@link #findCommitted}; 0 until the node starts. Any thread. */
  public long replayIndex() {
    return replayIndex;
  }

  /** Notes a committed entry that is about to be applied. */
  public void add(long index, long term) {
    AppliedEntry last = marks.isEmpty() ? null : marks.getLast();
    if (last != null && index <= last.index()) {
      return; // A crash during the replay must not lose the marks of later entries.
    }
    if (last != null && last.term() == term) {
      marks.removeLast();
    } else if (marks.size() == COUNT_MAX) {
      marks.remove(0);
    }
    marks.add(new AppliedEntry(index, term));
  }

  /** Saves the marks. Must precede the effects of their entries. */
  public void save() {
    storage.save(marks);
  }

  /** See {@link Storage#syncIfDue}. */
  public void syncIfDue() {
    storage.syncIfDue();
  }
}
