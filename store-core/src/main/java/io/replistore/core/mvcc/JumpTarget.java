package io.replistore.core.mvcc;

/**
 * Chooses the revision at which a restored or recovered cluster continues.
 *
 * <p>It is unknown how far the old cluster advanced beyond the surviving state, or whether that
 * state was restored before. Only the clock outlives a cluster, so the new one starts its Raft
 * terms at the Unix time in seconds, and its revisions at one million times its first term. No
 * cluster elects or writes fast enough to overtake the clock, and revisions stay below 2⁵³ until
 * the year 2255.
 */
public final class JumpTarget {
  private static final int SHIFT = 44;
  private static final long REVISIONS_PER_SECOND = 1_000_000;

  /** The year 2005. Lower revisions do not come from a correct clock. */
  private static final long CLOCK_REVISION_MIN = 1L << 50;

  private JumpTarget() {}

  /**
   * The revision after {@code last} in a cluster whose first term is {@code term}. If the clock
   * that chose the term is evidently behind, this is {@link #withoutClock}.
   */
  public static long at(long term, long last) {
    long byClock = Math.multiplyExact(term, REVISIONS_PER_SECOND);
    return byClock > Math.max(last, CLOCK_REVISION_MIN) ? byClock : withoutClock(last);
  }

  /** The next multiple of 2⁴⁴ after {@code last}. */
  public static long withoutClock(long last) {
    return Math.multiplyExact((last >>> SHIFT) + 1, 1L << SHIFT);
  }

  /**
   * The revision until the first term is known: too far above {@code last} for a client to resume
   * from by chance, but below the clock's.
   */
  public static long provisional(long last) {
    return last < CLOCK_REVISION_MIN
        ? withoutClock(last)
        : Math.addExact(last, REVISIONS_PER_SECOND);
  }
}
