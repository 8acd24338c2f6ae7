package io.replistore.core.internal.recipes.partition;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Which partitions each participant gets. Pure functions, so that all participants agree at each
 * revision.
 */
final class Shares {
  /** The limit of a member that takes any share. It fits two bytes, and exceeds every count. */
  static final int UNLIMITED = 0xffff;

  private Shares() {}

  /**
   * How many partitions each member may own, by rank: as even as {@code limits} allow. The oldest
   * members without a limit get the remainder, so no quota shrinks when a member leaves. The sum is
   * below {@code count} only if that of the limits is.
   */
  static int[] quotas(int count, int[] limits) {
    List<Integer> byLimit =
        IntStream.range(0, limits.length)
            .boxed()
            .sorted(
                Comparator.comparingInt((Integer rank) -> limits[rank])
                    .thenComparingInt(rank -> -rank))
            .toList();
    int[] quotas = new int[limits.length];
    int left = count;
    int members = limits.length;
    for (int rank : byLimit) {
      quotas[rank] = Math.min(limits[rank], left / members--);
      left -= quotas[rank];
    }
    return quotas;
  }

  /**
   * Deals the free partitions in order to the members below their quota, by rank.
   *
   * @param owned how many partitions each member owns, by rank
   * @return those of the member with {@code rank}
   */
  static IntStream share(int[] quotas, int[] owned, int rank, BitSet free) {
    IntUnaryOperator missing = other -> Math.max(0, quotas[other] - owned[other]);
    return free.stream()
        .skip(IntStream.range(0, rank).map(missing).sum())
        .limit(missing.applyAsInt(rank));
  }
}
