package io.replistore.core.recipes.partition;

import java.util.BitSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Which partitions each participant gets. Pure functions, so that all participants agree at each
 * revision.
 */
final class Shares {
  private Shares() {}

  /**
   * How many partitions the member with {@code rank} may own. The oldest ones get the remainder, so
   * no quota shrinks when a member leaves.
   */
  static int quota(int count, int members, int rank) {
    return rank >= count ? 0 : (count - rank + members - 1) / members;
  }

  /**
   * Deals the free partitions in order to the members below their quota, by rank.
   *
   * @param owned how many partitions each member owns, by rank
   * @return those of the member with {@code rank}
   */
  static IntStream share(int count, int[] owned, int rank, BitSet free) {
    IntUnaryOperator missing =
        other -> Math.max(0, quota(count, owned.length, other) - owned[other]);
    return free.stream()
        .skip(IntStream.range(0, rank).map(missing).sum())
        .limit(missing.applyAsInt(rank));
  }
}
