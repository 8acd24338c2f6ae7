package io.replistore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Several ranges permit their union. */
class PermittedRangesTest {
  private static KeyRange range(int from, int to) {
    return to == 9 ? KeyRange.atLeast("" + from) : KeyRange.closedOpen("" + from, "" + to);
  }

  private static boolean isInOne(List<KeyRange> ranges, String key) {
    return ranges.stream().anyMatch(range -> range.contains(Bytes.utf8(key)));
  }

  @Test
  void contains_anyRanges_asIfEachKeyWereRequested() {
    Random random = new Random(1);
    for (int run = 0; run < 2_000; run++) {
      boolean[] held = new boolean[9];
      List<KeyRange> ranges = new ArrayList<>();
      for (int i = random.nextInt(5); i > 0; i--) {
        int from = random.nextInt(9);
        int to = from + 1 + random.nextInt(9 - from);
        ranges.add(range(from, to));
        IntStream.range(from, to).forEach(key -> held[key] = true);
      }
      int from = random.nextInt(9);
      int to = from + 1 + random.nextInt(9 - from);
      assertThat(new PermittedRanges(ranges).contains(range(from, to)))
          .as("%s in %s", range(from, to), ranges)
          .isEqualTo(IntStream.range(from, to).allMatch(key -> held[key]));
      assertThat(IntStream.range(0, 9))
          .as("complement of %s", ranges)
          .allMatch(key -> held[key] != isInOne(new PermittedRanges(ranges).others(), "" + key));
    }
  }
}
