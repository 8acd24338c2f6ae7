package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.codec.Codec;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retention by time in a store that restarts more often than the retention time. */
class KeepForRestartTest {
  private static final Duration UPTIME = Duration.ofSeconds(3);
  private static final Duration RETAINED = UPTIME.multipliedBy(3);

  @TempDir Path directory;

  private ReplicatedStore open(ManualTicker ticker, AutoCompaction rule) {
    return LocalStore.open(
        RocksDbStorage.open(directory, RocksDbOptions.DEFAULT),
        StoreLimits.DEFAULT,
        Optional.of(ticker),
        rule,
        MemoryBudget.onHeap());
  }

  /** Each run has a clock with another origin, and a wall clock that has jumped by a year. */
  private static ManualTicker tickerOfRun(int run) {
    ManualTicker ticker = new ManualTicker();
    ticker.advance(Duration.ofDays(365L * (run % 2)));
    return ticker;
  }

  @Test
  void history_isCompactedByTotalUptime() {
    Revision first = Revision.of(2);
    for (int run = 0; run < 3; run++) {
      ManualTicker ticker = tickerOfRun(run);
      try (ReplicatedStore store = open(ticker, AutoCompaction.keepFor(RETAINED))) {
        store.kv().put("key", "run " + run);
        ticker.advance(UPTIME);
        assertThat(store.status().compactRevision()).isEmpty();
      }
    }
    try (ReplicatedStore store = open(tickerOfRun(3), AutoCompaction.keepFor(RETAINED))) {
      assertThat(store.status().compactRevision()).contains(first);
    }
  }

  @Test
  void topicMessages_areRemovedByTotalUptime() {
    for (int run = 0; run < 5; run++) {
      ManualTicker ticker = tickerOfRun(run);
      try (ReplicatedStore store = open(ticker, AutoCompaction.off())) {
        store.coordination().topic("t", Codec.utf8(), o -> o.keepFor(RETAINED)).publish("" + run);
        assertThat(store.kv().range(KeyRange.prefix("/coordination/topic/t/m/")).keyValues())
            .extracting(KeyValue::valueUtf8)
            .hasSize(Math.min(run + 1, 3))
            .contains("" + Math.max(0, run - 2));
        ticker.advance(UPTIME);
      }
    }
  }

  @Test
  void ages_surviveACrash() {
    ManualTicker ticker = new ManualTicker();
    LocalState crashed =
        TestState.open(RocksDbStorage.open(directory, RocksDbOptions.DEFAULT), ticker);
    assertThat(crashed.ages().newestOlderThan(UPTIME)).isZero();
    ticker.advance(UPTIME.multipliedBy(8)); // At worst, about an eighth of it is saved.
    crashed.abandon();

    try (LocalState state =
        TestState.open(RocksDbStorage.open(directory, RocksDbOptions.DEFAULT), ticker)) {
      assertThat(state.ages().newestOlderThan(UPTIME)).isEqualTo(1);
    }
  }

  @Test
  void ages_thatWereNeverQueried_surviveARestart() {
    ManualTicker ticker = new ManualTicker();
    try (ReplicatedStore store = open(ticker, AutoCompaction.nearQuota())) {
      store.kv().put("key", "value");
      ticker.advance(UPTIME);
    }
    try (LocalState state =
        TestState.open(RocksDbStorage.open(directory, RocksDbOptions.DEFAULT), ticker)) {
      assertThat(state.ages().ageOf(2)).isEqualTo(UPTIME);
    }
  }

  @Test
  void savingTheAges_flushesRarelyAfterAStart() {
    ManualTicker ticker = new ManualTicker();
    OrderedStorage storage = new InMemoryStorage();
    AtomicInteger flushes = new AtomicInteger();
    OrderedStorage counting =
        Proxies.of(
            OrderedStorage.class,
            storage,
            (method, args) -> {
              if (method.getName().equals("flush")) {
                flushes.incrementAndGet();
              }
              return Proxies.call(storage, method, args);
            });
    try (LocalState state = TestState.open(counting, ticker)) {
      assertThat(state.ages().newestOlderThan(UPTIME)).isZero();
      flushes.set(0);
      ticker.advance(Duration.ofMinutes(5));
      assertThat(flushes).hasValueBetween(1, 3);
    }
  }
}
