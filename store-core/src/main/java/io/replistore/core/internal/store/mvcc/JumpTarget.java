package io.replistore.core.internal.store.mvcc;

import io.replistore.core.internal.store.codec.StoreMeta.Jump;

/**
 * Chooses the revision at which a restored or recovered cluster continues.
 *
 * <p>It is unknown how far the old cluster advanced beyond the surviving state, or whether that
 * state was restored before. Only the clock outlives a cluster, so the new cluster starts its Raft
 * terms at the Unix time in seconds, and derives its revision from its first term, on one of two
 * scales:
 *
 * <ul>
 *   <li>{@link Jump#SHORT}: 2⁴⁴ plus 100,000 per second since 2025. This scale stays below 10¹⁴
 *       until 2051; Lua's JSON library rounds larger numbers. A slower scale would last longer, but
 *       a busy cluster could overtake that scale.
 *   <li>{@link Jump#LONG}: one million per second since 1970, which has 16 digits. Release 0.3.0
 *       always uses this scale, so data that has reached it must not return to the short scale.
 * </ul>
 *
 * <p>Members compute the target independently, so neither formula may ever change.
 */
public final class JumpTarget {
  /** The lowest revision on the long scale: the year 2005. */
  private static final long LONG_MIN = 1L << 50;

  private static final int SHIFT = 44;
  private static final long LONG_PER_SECOND = 1_000_000;
  private static final long SHORT_PER_SECOND = 100_000;

  /** 2025-01-01T00:00:00Z. */
  private static final long SHORT_EPOCH_SECOND = 1_735_689_600;

  private JumpTarget() {}

  /** The scale for data whose highest known revision is {@code last}. */
  public static Jump scaleFor(long last) {
    return last < LONG_MIN ? Jump.SHORT : Jump.LONG;
  }

  /**
   * The revision after {@code last} in a cluster whose first term is {@code term}. Data that is
   * ahead of the clock gets further multiples of 2⁴⁴.
   */
  public static long at(Jump scale, long term, long last) {
    if (scale == Jump.LONG) {
      long byClock = Math.multiplyExact(term, LONG_PER_SECOND);
      return byClock > Math.max(last, LONG_MIN) ? byClock : withoutClock(last);
    }
    long byClock = Math.multiplyExact(Math.max(0, term - SHORT_EPOCH_SECOND), SHORT_PER_SECOND);
    return Math.addExact(byClock, withoutClock(Math.max(0, last - byClock)));
  }

  /** The next multiple of 2⁴⁴ after {@code last}. */
  public static long withoutClock(long last) {
    return Math.multiplyExact((last >>> SHIFT) + 1, 1L << SHIFT);
  }

  /**
   * The revision until the first term is known: too far above {@code last} for a client to resume
   * from by chance, but below the revision that the clock will yield.
   */
  public static long provisional(long last) {
    return scaleFor(last) == Jump.LONG
        ? Math.addExact(last, LONG_PER_SECOND)
        : Math.max(withoutClock(0), last + SHORT_PER_SECOND / 10);
  }
}
