package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.engine.compaction.CompactionPolicy;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What auto-compaction removes, and what it must retain. */
class AutoCompactionTest {
  private final ManualTicker ticker = new ManualTicker();

  private ReplicatedStore open(AutoCompaction rule) {
    return InMemoryStore.create(o -> o.ticker(ticker).autoCompaction(rule));
  }

  private static long compacted(ReplicatedStore store) {
    return store.status().compactRevision().map(Revision::value).orElse(-1L);
  }

  private static void put(ReplicatedStore store, int times) {
    for (int i = 0; i < times; i++) {
      store.kv().put("a", "v" + i);
    }
  }

  @Test
  void off_neverCompacts() {
    try (ReplicatedStore store = open(AutoCompaction.off())) {
      put(store, 10_000);
      ticker.advance(Duration.ofDays(400));
      assertThat(compacted(store)).isNegative();
    }
  }

  @Test
  void keepRevisions_everyFiveMinutes_keepsTheNewest() {
    try (ReplicatedStore store = open(AutoCompaction.keepRevisions(100))) {
      put(store, 250); // revision 251
      ticker.advance(Duration.ofMinutes(5).minusNanos(1));
      assertThat(compacted(store)).isNegative();
      ticker.advance(Duration.ofNanos(1));
      assertThat(compacted(store)).isEqualTo(151);
      put(store, 10);
      ticker.advance(Duration.ofMinutes(5));
      assertThat(compacted(store)).isEqualTo(161);
      ticker.advance(Duration.ofHours(5));
      assertThat(compacted(store)).isEqualTo(161);
    }
  }

  @Test
  void keepRevisions_fewerRevisionsExist_keepsAll() {
    try (ReplicatedStore store = open(AutoCompaction.keepRevisions(100))) {
      put(store, 99); // revision 100
      ticker.advance(Duration.ofHours(1));
      assertThat(compacted(store)).isNegative();
      put(store, 1);
      ticker.advance(Duration.ofHours(1));
      assertThat(compacted(store)).isEqualTo(1);
    }
  }

  @Test
  void keepRevisions_theApplicationCompactedFurther_doesNothing() {
    try (ReplicatedStore store = open(AutoCompaction.keepRevisions(10))) {
      put(store, 50);
      store.kv().compact(Revision.of(50));
      ticker.advance(Duration.ofHours(1));
      assertThat(compacted(store)).isEqualTo(50);
    }
  }

  @Test
  void keepFor_anHour_compactsHourlyToTheRevisionOfAnHourAgo() {
    try (ReplicatedStore store = open(AutoCompaction.keepFor(Duration.ofHours(1)))) {
      put(store, 10); // revision 11
      ticker.advance(Duration.ofMinutes(6));
      put(store, 10);
      ticker.advance(Duration.ofMinutes(54));
      assertThat(compacted(store)).isEqualTo(11);
      ticker.advance(Duration.ofMinutes(6));
      assertThat(compacted(store)).as("not before the next hour").isEqualTo(11);
      ticker.advance(Duration.ofMinutes(54));
      assertThat(compacted(store)).isEqualTo(21);
    }
  }

  @Test
  void keepFor_closedStore_stopsChecking() {
    AtomicInteger scheduled = new AtomicInteger();
    Ticker counting =
        new Ticker() {
          @Override
          public long nanos() {
            return ticker.nanos();
          }

          @Override
          public Timer schedule(Duration delay, Runnable task) {
            scheduled.incrementAndGet();
            return ticker.schedule(delay, task);
          }
        };
    ReplicatedStore store =
        InMemoryStore.create(
            o -> o.ticker(counting).autoCompaction(AutoCompaction.keepFor(Duration.ofHours(1))));
    ticker.advance(Duration.ofDays(1));
    assertThat(scheduled).hasValueGreaterThan(200);
    store.close();
    scheduled.set(0);
    ticker.advance(Duration.ofDays(1));
    assertThat(scheduled).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void keepFor_randomTimes_retainsThePeriodAndLittleMore(long seed) {
    Random random = new Random(seed);
    Duration kept = Duration.ofSeconds(1 + random.nextInt(20_000));
    Duration period = kept.compareTo(Duration.ofHours(1)) < 0 ? kept : Duration.ofHours(1);
    Duration atMost = kept.plus(period).plus(period.dividedBy(5));
    TreeMap<Duration, Long> newestAt = new TreeMap<>();
    newestAt.put(Duration.ZERO, 1L);
    try (ReplicatedStore store = open(AutoCompaction.keepFor(kept))) {
      for (int i = 0; i < 3_000; i++) {
        if (random.nextInt(3) > 0) {
          newestAt.put(now(), store.kv().put("a", "v" + i).revision().value());
        }
        ticker.advance(kept.dividedBy(50 + random.nextInt(200)));
        Map.Entry<Duration, Long> young = newestAt.floorEntry(now().minus(kept));
        assertThat(compacted(store)).isLessThanOrEqualTo(young == null ? 1L : young.getValue());
        Map.Entry<Duration, Long> old = newestAt.floorEntry(now().minus(atMost));
        assertThat(compacted(store)).isGreaterThanOrEqualTo(old == null ? -1L : old.getValue());
      }
      assertThat(compacted(store)).isPositive();
      RangeResult range =
          store.kv().range(KeyRange.all(), o -> o.atRevision(Revision.of(compacted(store))));
      assertThat(range.keyValues()).hasSize(1);
    }
  }

  private Duration now() {
    return Duration.ofNanos(ticker.nanos());
  }

  @Test
  void byTime_failedCompaction_isRetriedAtTheNextCheck() {
    CompactionPolicy policy =
        CompactionPolicy.of(
            AutoCompaction.keepFor(Duration.ofNanos(100)), new RevisionAges(ticker, () -> {}));
    assertThat(policy.check(0, 5)).isEqualTo(CompactionPolicy.NOTHING);
    assertThat(policy.check(99, 6)).isEqualTo(CompactionPolicy.NOTHING);
    assertThat(policy.check(100, 7)).isEqualTo(5);
    assertThat(policy.check(110, 8)).isEqualTo(5);
    policy.onCompacted(110);
    assertThat(policy.check(209, 9)).isEqualTo(CompactionPolicy.NOTHING);
    assertThat(policy.check(210, 9)).isEqualTo(8);
  }

  @Test
  void rules_badInput_isRejected() {
    assertThatThrownBy(() -> AutoCompaction.keepRevisions(0))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("keepRevisions")
        .hasMessageContaining("0");
    for (Duration bad :
        new Duration[] {
          Duration.ZERO, Duration.ofSeconds(-1), AutoCompaction.DURATION_MAX.plusNanos(1)
        }) {
      assertThatThrownBy(() -> AutoCompaction.keepFor(bad))
          .isInstanceOf(InvalidDurationException.class)
          .hasMessageContaining("keepFor")
          .hasMessageContaining(MessageText.duration(bad));
    }
  }
}
