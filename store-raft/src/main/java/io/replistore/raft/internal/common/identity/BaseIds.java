package io.replistore.raft.internal.common.identity;

/**
 * The number that identifies the initial state of a restored or recovered cluster; 0 for a cluster
 * that started empty. It is odd if a person chose that state, and even if {@code restoreFrom} did.
 */
public final class BaseIds {
  private BaseIds() {}

  /** The ID of the same state as {@code chosen}, when it is restored automatically. */
  public static long automatic(long chosen) {
    return chosen & ~1L;
  }

  /** Whether a person has decided to give up the writes that came after this state. */
  public static boolean isChosenByOperator(long base) {
    return (base & 1) == 1;
  }

  public static boolean isSameBackup(long one, long other) {
    return automatic(one) == automatic(other);
  }
}
