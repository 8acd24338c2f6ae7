package io.replistore.core.internal.store.mvcc.dedup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.replistore.core.internal.store.codec.RememberedOutcome;
import java.lang.management.ManagementFactory;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutcomeWindowTest {
  private static final int SIZE_MAX = 5_000;

  private static RememberedOutcome outcome(long number) {
    return new RememberedOutcome(
        new RememberedOutcome.Id(7, number), number, 1, number, RememberedOutcome.Kind.CHANGED);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1_024, 1_025, 4_097, SIZE_MAX, SIZE_MAX + 1, 3 * SIZE_MAX})
  void get_asTheIndexGrowsAndTheRingWraps_findsExactlyTheNewest(int count) {
    OutcomeWindow window = new OutcomeWindow(SIZE_MAX);
    for (long number = 1; number <= count; number++) {
      assertThat(window.add(outcome(number))).isEqualTo(Math.max(0, number - SIZE_MAX));
    }

    LongStream found =
        LongStream.rangeClosed(0, count + 1L)
            .filter(number -> outcome(number).equals(window.get(outcome(number).id())));

    assertThat(found.toArray())
        .isEqualTo(LongStream.rangeClosed(Math.max(1, count - SIZE_MAX + 1), count).toArray());
  }

  @Test
  void add_firstOutcome_doesNotAllocateForAFullWindow() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    OutcomeWindow window = new OutcomeWindow(1 << 20);
    RememberedOutcome first = outcome(1);

    long before = threads.getCurrentThreadAllocatedBytes();
    window.add(first);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1 << 20);
  }
}
