package io.replistore.raft.internal.control.corruption;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Notes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * What the corruption check knows about this member's data, across restarts.
 *
 * <p>A member is a <em>witness</em> if it has built its data from the log, or a check has verified
 * it since the last snapshot that it installed. A snapshot repeats any wrong value of its source,
 * so an unverified copy counts for no member, which also covers copies of copies. The origin of
 * data from release 0.3.0 is unknown, so it counts as a copy.
 *
 * <p>Methods that change something block on the disk, and throw {@code StorageException} if it
 * fails. Queries do not block.
 */
public final class Standing implements AutoCloseable {

  private final Notes notes;
  private final Set<Note> marks = ConcurrentHashMap.newKeySet();

  /** The last index of the snapshot that was installed last. */
  private volatile long copiedIndex;

  @GuardedBy("this")
  private boolean isClosed;

  public Standing(Notes notes) {
    this.notes = notes;
    Stream.of(Note.WITNESS, Note.DISPUTED)
        .filter(mark -> notes.read(mark).isPresent())
        .forEach(marks::add);
  }

  boolean isWitness() {
    return marks.contains(Note.WITNESS);
  }

  boolean isDisputed() {
    return marks.contains(Note.DISPUTED);
  }

  /**
   * Whether this member's data is one of the versions in an open dispute, and not known to be a
   * copy of one. Data of unknown origin, as after an upgrade, may be the original.
   */
  public boolean mayBeBestCopy() {
    return isDisputed() && (isWitness() || copiedIndex == 0);
  }

  long copiedIndex() {
    return copiedIndex;
  }

  /** The member has applied nothing yet, so its data will come from the log. */
  public void onEmpty() {
    set(Note.WITNESS, true);
  }

  /** To be called before another member's snapshot, which ends at {@code index}, is loaded. */
  public synchronized void beforeCopy(long index) {
    set(Note.WITNESS, false);
    copiedIndex = index;
  }

  /** A majority has confirmed the data that this member had at {@code appliedIndex}. */
  synchronized void onVerified(long appliedIndex) {
    if (appliedIndex >= copiedIndex) {
      set(Note.WITNESS, true);
    }
  }

  void setDisputed(boolean isDisputed) {
    if (isDisputed() != isDisputed) {
      set(Note.DISPUTED, isDisputed);
    }
  }

  private synchronized void set(Note mark, boolean isSet) {
    if (!isClosed && marks.contains(mark) != isSet) {
      notes.mark(mark, isSet);
      boolean _ = isSet ? marks.add(mark) : marks.remove(mark);
    }
  }

  /** Ignores later changes, because the storage may then belong to another incarnation. */
  @Override
  public synchronized void close() {
    isClosed = true;
  }
}
