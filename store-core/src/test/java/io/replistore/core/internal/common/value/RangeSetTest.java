package io.replistore.core.internal.common.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeSetTest {
  private static final int KEYS = 40;

  private static Bytes key(int number) {
    return Bytes.of(new byte[] {1, (byte) number});
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void contains_randomRanges_matchesMarkingEachKey(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 200; round++) {
      RangeSet set = new RangeSet();
      boolean[] marked = new boolean[KEYS];
      for (int i = 0; i < 8; i++) {
        int from = random.nextInt(KEYS);
        int to = random.nextInt(4) == 0 ? KEYS : from + 1 + random.nextInt(KEYS - from);
        boolean isOpen = to == KEYS && random.nextBoolean();
        set.add(isOpen ? KeyRange.atLeast(key(from)) : KeyRange.closedOpen(key(from), key(to)));
        java.util.Arrays.fill(marked, from, to, true);

        for (int k = 0; k < KEYS; k++) {
          assertThat(set.contains(key(k))).as("seed %s key %s", seed, k).isEqualTo(marked[k]);
        }
      }
      assertThat(set.contains(Bytes.of(new byte[] {1}))).isFalse();
    }
  }
}
