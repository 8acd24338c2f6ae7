package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.engine.compaction.QuotaWarning;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.engine.state.Quota;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default compaction rule, with a quota of 100 entries. */
class NearQuotaTest {
  private static final int ENTRY = 1_000;
  private static final long QUOTA = 100 * ENTRY;
  private static final AutoCompaction DEFAULT = InMemoryOptions.DEFAULT.autoCompaction();

  private final ManualTicker ticker = new ManualTicker();
  private ReplicatedStore store = open(new InMemoryStorage(), DEFAULT);

  private ReplicatedStore open(OrderedStorage storage, AutoCompaction rule) {
    StoreLimits limits = StoreLimits.builder().quotaBytes(QUOTA).build();
    return LocalStore.open(storage, limits, Optional.of(ticker), rule, MemoryBudget.onHeap());
  }

  private void reopen(OrderedStorage storage, AutoCompaction rule) {
    store.close();
    store = open(storage, rule);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void put(String key, int cost) {
    store.kv().put(Bytes.utf8(key), Bytes.of(new byte[cost - 256 - key.length()]));
  }

  private void overwrite(int times) {
    for (int i = 0; i < times; i++) {
      put("same", ENTRY);
    }
  }

  private void addKeys(int count) {
    for (int i = 0; i < count; i++) {
      put("k" + (100 + i), ENTRY);
    }
  }

  private Optional<Revision> compacted() {
    return store.status().compactRevision();
  }

  @Test
  void belowTheThreshold_retainsAllHistory() {
    overwrite(80);
    ticker.advance(Duration.ofDays(1));

    assertThat(compacted()).isEmpty();
  }

  @Test
  void atTheThreshold_retainsTheNewestHalfOfTheBudget() {
    overwrite(81);

    assertThat(store.status().liveBytes()).isEqualTo(50 * ENTRY);
    assertThat(compacted()).contains(Revision.of(82 - 49));
  }

  @Test
  void locksAlone_neverFillTheStore() {
    for (int i = 0; i < 1_000; i++) {
      store.coordination().lock("job").lock(Duration.ofSeconds(1)).close();
      assertThat(store.status().alarms()).isEmpty();
    }
  }

  @Test
  void writeLargerThanTheFreeSpace_isAppliedOnceAfterACompaction() {
    overwrite(70);

    put("large", 90 * ENTRY);

    assertThat(store.kv().get("large").find().orElseThrow().version()).isEqualTo(1);
    assertThat(store.status().liveBytes()).isLessThanOrEqualTo(QUOTA);
    assertThat(store.status().alarms()).isEmpty();
  }

  @Test
  void writeThatCanNeverFit_costsNoHistory() {
    overwrite(70);

    assertThatThrownBy(() -> put("huge", 100 * ENTRY)).isInstanceOf(NoSpaceException.class);
    ticker.advance(Duration.ofMinutes(1));

    assertThat(compacted()).isEmpty();
  }

  @Test
  void mostlyCurrentData_compactsInSteps() {
    addKeys(89);
    Set<Optional<Revision>> compactions = new HashSet<>();

    for (int i = 0; i < 200; i++) {
      overwrite(1);
      compactions.add(compacted());
    }

    assertThat(compactions).hasSizeBetween(2, 51);
  }

  @Test
  void fullOfCurrentData_rejectsWithoutCompacting_andRecoversAfterDeletes() {
    addKeys(97);
    overwrite(3);
    for (int i = 0; i < 10; i++) {
      assertThatThrownBy(() -> overwrite(1)).isInstanceOf(NoSpaceException.class);
      ticker.advance(Duration.ofMinutes(1));
    }
    assertThat(compacted()).isEmpty();
    assertThat(store.status().alarms()).containsExactly(Alarm.NO_SPACE);

    store.kv().delete(KeyRange.prefix("k10"));
    ticker.advance(Duration.ofSeconds(1));

    assertThat(store.status().alarms()).isEmpty();
    overwrite(100);
  }

  @Test
  void full_applicationDeletesAndCompacts_isNotPreempted() {
    addKeys(100);
    assertThatThrownBy(() -> overwrite(1)).isInstanceOf(NoSpaceException.class);

    store.kv().compact(store.kv().delete(KeyRange.all()).revision());

    assertThat(store.status().liveBytes()).isZero();
  }

  @Test
  void explicitRules_neverCompactForTheQuota() {
    for (AutoCompaction rule :
        List.of(
            AutoCompaction.off(),
            AutoCompaction.keepRevisions(1_000),
            AutoCompaction.keepFor(Duration.ofDays(1)))) {
      reopen(new InMemoryStorage(), rule);

      assertThatThrownBy(() -> overwrite(101)).isInstanceOf(NoSpaceException.class);
      ticker.advance(Duration.ofHours(1));

      assertThat(compacted()).isEmpty();
    }
  }

  @Test
  void withAScheduledRule_appliesBoth() {
    Duration hour = Duration.ofHours(1);
    reopen(new InMemoryStorage(), new AutoCompaction.NearQuota(AutoCompaction.keepFor(hour)));

    overwrite(300);
    ticker.advance(hour.multipliedBy(3));

    assertThat(compacted()).contains(store.status().revision());
  }

  @Test
  void openedFullOfHistory_recoversWithoutAWrite(@TempDir Path directory) {
    reopen(RocksDbStorage.open(directory, RocksDbOptions.DEFAULT), AutoCompaction.off());
    assertThatThrownBy(() -> overwrite(101)).isInstanceOf(NoSpaceException.class);
    store.close();

    store = open(RocksDbStorage.open(directory, RocksDbOptions.DEFAULT), DEFAULT);
    ticker.advance(Duration.ofSeconds(1));

    assertThat(store.status().alarms()).isEmpty();
    assertThat(store.status().liveBytes()).isEqualTo(50 * ENTRY);
  }

  @Test
  void warning_beginsAtEightyPercent_andRepeatsHourly() {
    List<String> lines = new ArrayList<>();
    QuotaWarning warning = new QuotaWarning(new Quota(100), false, ticker, lines::add);

    warning.check(new StoreSize(10, 69, 0));
    assertThat(lines).isEmpty();
    warning.check(new StoreSize(10, 70, 0));
    warning.check(new StoreSize(10, 75, 0));
    assertThat(lines).singleElement().asString().contains("80 %", "historyBytes=70", "compact");
    ticker.advance(Duration.ofHours(1));
    warning.check(new StoreSize(10, 75, 0));
    assertThat(lines).hasSize(2);
  }

  @Test
  void warning_ignoresHistoryThatTheStoreReclaims() {
    List<String> lines = new ArrayList<>();
    QuotaWarning warning = new QuotaWarning(new Quota(100), true, ticker, lines::add);

    warning.check(new StoreSize(79, 15, 0));
    assertThat(lines).isEmpty();
    warning.check(new StoreSize(80, 0, 0));
    assertThat(lines).singleElement().asString().contains("currentBytes=80");
  }
}
