package io.replistore.core.internal.recipes.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharesTest {
  private static int[] quotas(int count, int members) {
    return Shares.quotas(
        count, IntStream.range(0, members).map(rank -> Shares.UNLIMITED).toArray());
  }

  @Test
  void quota_anySize_coversAllAndMovesTheMinimum() {
    for (int count : new int[] {1, 2, 7, 64, 255, 4_096}) {
      for (int members = 1; members < 256; members++) {
        int[] before = quotas(count, members);
        int[] after = quotas(count, members + 1);

        for (int rank = 0; rank < members; rank++) {
          assertThat(before[rank])
              .as("as in 0.4.0")
              .isEqualTo((count - rank + members - 1) / members);
        }
        assertThat(IntStream.of(before).sum()).isEqualTo(count);
        assertThat(before[0] - before[members - 1]).isBetween(0, 1);
        assertThat(after[members]).isEqualTo(count / (members + 1));
        // A join raises no quota, and a leave lowers none, whichever member leaves.
        assertThat(IntStream.range(0, members))
            .allMatch(rank -> after[rank] <= before[rank] && after[rank + 1] <= before[rank]);
      }
    }
  }

  @Test
  void share_dealsEachFreePartitionOnce() {
    BitSet free = new BitSet();
    free.set(6, 10);
    int[] owned = {1, 5, 0};

    assertThat(Shares.share(quotas(10, 3), owned, 0, free)).containsExactly(6, 7, 8);
    assertThat(Shares.share(quotas(10, 3), owned, 1, free)).isEmpty();
    assertThat(Shares.share(quotas(10, 3), owned, 2, free)).containsExactly(9);
  }

  @Test
  void quotas_withLimits_spreadTheRestEvenly() {
    int any = Shares.UNLIMITED;

    assertThat(Shares.quotas(11, new int[] {0, any, any})).containsExactly(0, 6, 5);
    assertThat(Shares.quotas(10, new int[] {9, any, any})).containsExactly(3, 4, 3);
    assertThat(Shares.quotas(10, new int[] {2, 9, 3})).containsExactly(2, 5, 3);
    assertThat(Shares.quotas(10, new int[] {2, 3})).containsExactly(2, 3);
  }
}
