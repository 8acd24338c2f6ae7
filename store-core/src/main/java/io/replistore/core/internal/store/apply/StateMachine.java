package io.replistore.core.internal.store.apply;

import io.replistore.core.internal.common.value.Outcome;
import java.nio.file.Path;
import java.util.List;

/**
 * The replicated state machine. Confined to the apply thread, and independent of how commands are
 * ordered. Outcomes are a function of the state and the entries only.
 */
public interface StateMachine {
  /** The index of the last entry that is part of the state; stored together with the data. */
  long appliedIndex();

  /** The term of the entry at {@link #appliedIndex()}. */
  long appliedTerm();

  /**
   * Applies entries in order in one storage commit, then makes the result readable, then passes the
   * changes to watchers. The caller must not pass entries at or below {@link #appliedIndex()}, or
   * only some of the commands of an entry.
   *
   * @return one outcome per command; an applied command that no caller awaits yields {@link
   *     Outcome.Acknowledged}
   * @throws io.replistore.api.error.CorruptionException if the storage is corrupt or an invariant
   *     is violated; the store must stop
   */
  List<Outcome> apply(List<LogEntry> entries);

  /**
   * Records entries that carry no command, so that {@link #appliedIndex()} moves past them with the
   * next commit.
   */
  void skip(long index, long term);

  /** Blocks until the applied state is durable. */
  void flush();

  /**
   * Writes a complete, fsynced copy of the applied state to {@code directory}, which must not
   * exist. If this throws, the content of the directory is undefined.
   */
  void saveSnapshot(Path directory);

  /**
   * Verifies a copy written by {@link #saveSnapshot}, so that corruption does not spread to other
   * members. May run on any thread, concurrently with all other methods.
   *
   * @throws io.replistore.api.error.CorruptionException if the copy, and therefore this state, is
   *     corrupt
   */
  default void verifySnapshot(Path directory) {}

  /**
   * Replaces all state with the copy in {@code directory}, hard-linking or copying its files. Reads
   * on older views fail or finish; watchers resume from the new history.
   */
  void loadSnapshot(Path directory);
}
