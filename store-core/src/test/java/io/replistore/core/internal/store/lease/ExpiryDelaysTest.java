package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ExpiryDelaysTest {
  private static final int DELAY_MAX = 300;

  @Test
  void anyDeadlines_areDueAfterTheirDelay_andAtTheLatestAfterTheLongest() {
    Random random = new Random(1);
    ExpiryDelays delays = new ExpiryDelays();
    NavigableMap<Long, Long> releases = new TreeMap<>();
    for (long now = DELAY_MAX; now < 50_000; now++) {
      long delay = random.nextInt(50) == 0 ? random.nextInt(DELAY_MAX) : random.nextInt(3);
      long ttl = DELAY_MAX + random.nextLong(5_000);
      delays.add(now - delay, ttl, delay);
      releases.merge(now - delay + ttl, now + ttl, Math::max);

      long due = delays.dueAt(now);

      assertThat(due).isBetween(now - DELAY_MAX, now);
      assertThat(delays.releaseOf(due)).isLessThanOrEqualTo(now);
      assertThat(delays.releaseOf(due + 1)).isGreaterThan(now);
      while (releases.firstKey() <= due) {
        assertThat(releases.pollFirstEntry().getValue()).isLessThanOrEqualTo(now);
      }
    }
  }

  @Test
  void oneSlowCommitAmongLongTtls_delaysOnlyItsOwnDeadline() {
    long second = 1_000_000_000;
    long day = 86_400 * second;
    ExpiryDelays delays = new ExpiryDelays();
    for (long start = 0; start < 60 * second; start += second) {
      delays.add(start, day, start == 10 * second ? 5 * second : 1);
    }

    assertThat(delays.releaseOf(day + 10 * second)).isEqualTo(day + 15 * second);
    assertThat(delays.releaseOf(day + 20 * second)).isEqualTo(day + 20 * second + 1);
  }
}
