package io.replistore.core.internal.store.mvcc.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Estimates, with 1 % of the real budget, which samples only a few nodes per level. */
class UsageScanTest {
  private static final long STEPS = 3_000;

  private final LocalState state = TestState.open(new InMemoryStorage(), new ManualTicker());
  private final MvccStore store = state.store();
  private final Random random = new Random(1);
  private long index;

  @AfterEach
  void close() {
    state.close();
  }

  private void put(int count, int bytes, IntFunction<String> keys) {
    Bytes value = Bytes.of(new byte[bytes]);
    try (MvccWriter writer = store.newWriter()) {
      for (int i = 0; i < count; i++) {
        Bytes key = Bytes.utf8(keys.apply(i));
        writer.put(key, value, LeaseId.NONE, writer.latest(key));
        writer.endRequest();
      }
      writer.commit(++index, 1);
    }
  }

  private Usage usage(long steps) {
    return store.read(view -> new UsageScan(view, KeyRange.prefix("/"), 1, () -> 0).run(steps));
  }

  private static long bytes(Usage.Part part) {
    return part.currentBytes() + part.historyBytes();
  }

  private void assertFinds(String prefix) {
    Usage exact = usage(Integer.MAX_VALUE);
    Usage estimate = usage(STEPS);
    assertThat(bytes(exact.total())).isEqualTo(store.meta().size().liveBytes());
    assertThat(estimate.isExact()).isFalse();
    assertThat(estimate.parts().get(0).prefix().utf8()).isEqualTo(prefix);
    assertThat(bytes(estimate.parts().get(0)))
        .isCloseTo(bytes(exact.parts().get(0)), withinPercentage(33));
    assertThat(bytes(estimate.total())).isCloseTo(bytes(exact.total()), withinPercentage(33));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/a/", "/m/", "/z/"})
  void largestPrefix_isFoundWhereverItSorts(String prefix) {
    put(10_000, 10, i -> (i % 2 == 0 ? "/b/" : "/y/") + Long.toHexString(random.nextLong()));
    put(15_000, 10, i -> prefix + Long.toHexString(random.nextLong()));
    assertFinds(prefix);
  }

  @Test
  void fewHugeValues_amongSparseRevisions_areFound() {
    for (int month = 0; month < 12; month++) {
      put(2_000, 10, i -> "/small/" + Long.toHexString(random.nextLong()));
      if (month == 4) {
        put(10, 1_000_000, i -> "/uploads/" + i);
      }
      store.jumpTo(store.revision() + (1L << 32));
    }
    assertFinds("/uploads/");
  }

  @Test
  void hotKey_amongManySiblings_isFound() {
    put(20_000, 10, i -> "/" + (100_000 + i));
    put(4_000, 1_000, i -> "/117345");
    assertFinds("/117345");
  }

  @Test
  void trie_countsEachVersionOnce_forAnyBytes() {
    String[] parts = {"\0", "\1", "/", "\177", "é", "a"};
    put(
        4_000,
        3,
        i ->
            "/"
                + random
                    .ints(random.nextInt(5), 0, parts.length)
                    .mapToObj(n -> parts[n])
                    .collect(Collectors.joining()));
    assertThat(usage(STEPS)).isEqualTo(usage(Integer.MAX_VALUE));
  }

  @Test
  void slowDisk_endsWithAnEstimate() {
    put(10_000, 0, i -> "/" + i);
    AtomicLong seconds = new AtomicLong();
    Usage usage =
        store.read(view ->
            new UsageScan(view, KeyRange.all(), 0, () -> seconds.incrementAndGet() * 1_000_000_000)
                .run());
    assertThat(usage.isExact()).isFalse();
    assertThat(seconds).hasValueLessThan(20);
  }

  @Test
  void compactedVersions_countNothingBeforeTheirRemoval() {
    put(10, 0, i -> "/k");
    try (MvccWriter writer = store.newWriter()) {
      writer.compact(store.revision() - 2);
      writer.commit(++index, 1);
    }
    assertThat(usage(STEPS).total().historyBytes()).isEqualTo(2 * 258);
  }
}
