package io.replistore.core.recipes.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharesTest {
  private static int[] quotas(int count, int members) {
    return IntStream.range(0, members).map(rank -> Shares.quota(count, members, rank)).toArray();
  }

  @Test
  void quota_anySize_coversAllAndMovesTheMinimum() {
    for (int count : new int[] {1, 2, 7, 64, 255, 4_096}) {
      for (int members = 1; members < 256; members++) {
        int[] before = quotas(count, members);
        int[] after = quotas(count, members + 1);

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

    assertThat(Shares.share(10, owned, 0, free)).containsExactly(6, 7, 8);
    assertThat(Shares.share(10, owned, 1, free)).isEmpty();
    assertThat(Shares.share(10, owned, 2, free)).containsExactly(9);
  }
}
