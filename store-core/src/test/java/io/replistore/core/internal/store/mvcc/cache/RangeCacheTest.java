package io.replistore.core.internal.store.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StepCounter;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.RangeReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tested through the store, which notifies the cache of changes and publishes them. */
class RangeCacheTest {
  private static final KeyRange SERVICES = KeyRange.prefix("services/");

  private final StepCounter steps = new StepCounter();
  private MvccStore store = open(1 << 20);
  private long index;

  private MvccStore open(long cacheBytesMax) {
    return new MvccStore(
        steps.counting(new InMemoryStorage()),
        new NoCommitListener(),
        cacheBytesMax,
        Long.MAX_VALUE);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void change(Consumer<MvccWriter> changes) {
    try (MvccWriter writer = store.newWriter()) {
      changes.accept(writer);
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  private static void put(MvccWriter writer, String key, String value) {
    Bytes at = Bytes.utf8(key);
    writer.put(at, Bytes.utf8(value), LeaseId.NONE, writer.latest(at));
  }

  private void putServices(int count) {
    change(writer -> {
      for (int i = 0; i < count; i++) {
        put(writer, "services/%05d".formatted(i), "v" + i);
      }
    });
  }

  private static List<KeyValue> read(ReadView view, KeyRange range, long limit) {
    return RangeReader.read(
            view, range, RangeOptions.DEFAULT.limit(limit), ResponseSize.unlimited())
        .keyValues();
  }

  private List<KeyValue> read(KeyRange range) {
    return store.read(view -> read(view, range, 100_000));
  }

  private RangePage page(RangeOptions options) {
    return store.read(view -> RangeReader.read(view, SERVICES, options, ResponseSize.unlimited()));
  }

  private long stepsOf(Runnable work) {
    long before = steps.steps();
    work.run();
    return steps.steps() - before;
  }

  @Test
  void read_ofARangeThatWasReadTwice_needsNothingFromTheStorage() {
    putServices(300);
    List<KeyValue> first = read(SERVICES);
    read(SERVICES);

    assertThat(stepsOf(() -> assertThat(read(SERVICES)).isEqualTo(first).hasSize(300))).isZero();
    KeyRange part = KeyRange.closedOpen("services/00100", "services/00200");
    assertThat(stepsOf(() -> assertThat(read(part)).hasSize(100))).isZero();
  }

  @Test
  void read_afterAChangeInARangeThatIsRead_needsNothingFromTheStorageEither() {
    putServices(300);
    read(SERVICES);
    read(SERVICES);

    change(writer -> {
      put(writer, "services/00007", "changed");
      put(writer, "services/00007a", "new");
      writer.delete(KeyRange.single("services/00008"));
    });

    assertThat(stepsOf(() -> read(SERVICES))).isZero();
    assertThat(read(SERVICES))
        .hasSize(300)
        .extracting(found -> found.value().utf8())
        .contains("changed", "new")
        .doesNotContain("v7", "v8");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void read_afterManyKeysCameAndWent_opensNoIterator(int live) {
    putServices(live);
    page(RangeOptions.DEFAULT.countOnly());
    page(RangeOptions.DEFAULT.countOnly());
    long before = steps.scans();

    for (int i = 0; i < 3_000; i++) {
      String key = "services/%05d-%d".formatted(i % 100, i);
      change(writer -> put(writer, key, ""));
      change(writer -> writer.delete(KeyRange.single(key)));
    }

    RangeOptions recent = RangeOptions.DEFAULT.atRevision(Revision.of(store.revision() - 1));
    assertThat(read(SERVICES)).hasSize(live);
    assertThat(page(recent).keyValues()).hasSize(live + 1);
    assertThat(page(recent.countOnly()).count()).isEqualTo(live + 1);
    assertThat(steps.scans()).isEqualTo(before);
  }

  /** Undoing would pass all later changes. A range with a long history is still worth that. */
  @ParameterizedTest
  @ValueSource(ints = {3, 300})
  void read_manyRevisionsAgo_usesTheHistoryOnlyIfThatIsShort(int keys) {
    putServices(keys);
    List<KeyValue> then = read(SERVICES);
    read(SERVICES);
    RangeOptions at = RangeOptions.DEFAULT.atRevision(Revision.of(store.revision()));
    change(writer -> put(writer, "services/00001", "later"));
    for (int i = 0; i < 1_100; i++) {
      change(writer -> put(writer, "other", ""));
    }
    long scans = steps.scans();

    assertThat(stepsOf(() -> assertThat(page(at).keyValues()).isEqualTo(then))).isLessThan(20);

    assertThat(steps.scans() - scans).as("the probe, and the history").isEqualTo(keys == 3 ? 2 : 1);
  }

  @Test
  void read_ofManyRangesInTurn_cachesThemAll() {
    Runnable round =
        () -> {
          for (int i = 0; i < 500; i++) {
            read(KeyRange.prefix("locks/order-" + i + "/"));
          }
        };
    round.run();
    round.run();
    long before = steps.scans();

    round.run();

    assertThat(steps.scans() - before).isZero();
  }

  @Test
  void read_overtakenByAWrite_isCachedWithThatWrite() {
    putServices(100);
    read(SERVICES);
    steps.onNextStep(() -> change(writer -> put(writer, "services/new", "")));

    assertThat(read(SERVICES)).hasSize(100);
    assertThat(stepsOf(() -> assertThat(read(SERVICES)).hasSize(101))).isZero();
  }

  @Test
  void read_afterABatchTooLargeToList_seesIt() {
    change(writer -> List.of("services/", "services/z").forEach(key -> put(writer, key, "")));
    read(SERVICES);
    read(SERVICES);
    Revision before = Revision.of(store.revision());

    putServices(12_000);

    assertThat(read(SERVICES)).hasSize(12_002);
    assertThat(page(RangeOptions.DEFAULT.atRevision(before)).keyValues()).hasSize(2);
    change(writer -> writer.delete(SERVICES));
    assertThat(read(SERVICES)).isEmpty();
  }

  @Test
  void read_ofTheLastKey_countsTheRangeOnlyOnce() {
    putServices(5_000);
    RangeOptions last = RangeOptions.DEFAULT.sort(Sort.descending(Sort.Target.KEY)).limit(1);
    page(last);
    RangeOptions earlier = last.atRevision(Revision.of(store.revision()));
    change(writer -> put(writer, "services/z", ""));

    assertThat(stepsOf(() -> assertThat(page(last).count()).isEqualTo(5_001))).isLessThan(5);
    assertThat(stepsOf(() -> assertThat(page(earlier).count()).isEqualTo(5_000))).isLessThan(5);
  }

  @Test
  void read_ofARangeForTheFirstTime_takesNoSpaceInTheCache() {
    putServices(300);
    read(SERVICES);

    assertThat(stepsOf(() -> read(SERVICES))).isEqualTo(300);
  }

  @Test
  void read_ofMoreThanTheCacheHolds_isCorrect() {
    store.close();
    store = open(64 << 10);
    putServices(5_000);
    List<KeyValue> all = read(SERVICES);

    for (int i = 0; i < 1_000; i++) {
      int from = i * 37 % 4_900;
      KeyRange hundred =
          KeyRange.closedOpen(
              "services/%05d".formatted(from), "services/%05d".formatted(from + 100));
      assertThat(read(hundred)).isEqualTo(all.subList(from, from + 100));
    }

    assertThat(read(SERVICES)).isEqualTo(all);
  }

  @Test
  void read_ofLargeValues_loadsThemFromTheirRecords() {
    String large = "x".repeat(5_000);
    change(writer -> put(writer, "services/a", large));
    read(SERVICES);
    read(SERVICES);
    change(writer -> put(writer, "services/a", large + "y"));

    assertThat(read(SERVICES)).extracting(found -> found.value().length()).containsExactly(5_001);
  }

  @Test
  void walk_whileALargerRangeReplacesIt_visitsEachKeyOnce() {
    putServices(100);
    KeyRange part = KeyRange.closedOpen("services/00020", "services/00040");
    read(part);
    read(part);
    List<Bytes> found = new ArrayList<>();
    try (ReadView view = store.read();
        EntryCursor cursor = view.latest(KeyRange.closedOpen("services/00020", "services/00060"))) {
      read(SERVICES);
      read(SERVICES);
      for (; cursor.isValid(); cursor.next()) {
        found.add(cursor.key());
      }
    }

    assertThat(found).doesNotHaveDuplicates().hasSize(40);
  }

  /** After any changes, a read at any recent revision returns the state at that revision. */
  @ParameterizedTest
  @ValueSource(ints = {8, 100, 1_000})
  void read_afterRandomChanges_findsTheKeysOfItsState(int keysMax) {
    Random random = new Random(keysMax);
    Deque<ReadView> views = new ArrayDeque<>(List.of(store.read()));
    Deque<NavigableMap<Bytes, String>> states = new ArrayDeque<>(List.of(new TreeMap<>()));
    for (int step = 0; step < 1_000; step++) {
      NavigableMap<Bytes, String> next = new TreeMap<>(states.getLast());
      change(writer -> changeSome(writer, random, keysMax, next));
      states.add(next);
      views.add(store.read());
      if (views.size() > 4) {
        states.remove();
        views.remove().close();
      }
      for (int i = 0; i < 3; i++) {
        int state = random.nextInt(views.size());
        assertSame(
            new ArrayList<>(views).get(state),
            new ArrayList<>(states).get(state),
            range(random, keysMax),
            1 + random.nextInt(2 * keysMax));
      }
      assertWalkIsWhole(random, keysMax, next);
    }
    views.forEach(ReadView::close);
  }

  /** Other reads happen during the scan of a range. */
  private void assertWalkIsWhole(Random random, int keysMax, NavigableMap<Bytes, String> state) {
    KeyRange range = range(random, keysMax);
    List<Bytes> found = new ArrayList<>();
    try (ReadView view = store.read();
        EntryCursor cursor = view.latest(range)) {
      for (int i = 0; cursor.isValid(); i++, cursor.next()) {
        found.add(cursor.key());
        assertThat(cursor.entry().value()).isNotNull();
        if (i % (keysMax / 8 + 1) == 0) {
          KeyRange other = range(random, keysMax);
          read(other);
          read(other);
        }
      }
    }
    assertThat(found).isEqualTo(state.keySet().stream().filter(range::contains).toList());
  }

  private static void changeSome(
      MvccWriter writer, Random random, int keysMax, NavigableMap<Bytes, String> state) {
    for (int i = random.nextInt(5); i >= 0; i--) {
      Bytes key = key(random.nextInt(keysMax));
      switch (random.nextInt(8)) {
        case 0 -> {
          KeyRange range = range(random, keysMax);
          writer.delete(range);
          state.keySet().removeIf(range::contains);
        }
        case 1, 2, 3 -> {
          writer.delete(KeyRange.single(key));
          state.remove(key);
        }
        default -> {
          String value = "v" + random.nextInt();
          writer.put(key, Bytes.utf8(value), LeaseId.NONE, writer.latest(key));
          state.put(key, value);
        }
      }
      if (random.nextBoolean()) {
        writer.endRequest();
      }
    }
  }

  private static void assertSame(
      ReadView view, NavigableMap<Bytes, String> state, KeyRange range, int limit) {
    List<String> expected =
        state.entrySet().stream()
            .filter(entry -> range.contains(entry.getKey()))
            .map(entry -> entry.getKey().utf8() + "=" + entry.getValue())
            .toList();
    RangePage page =
        RangeReader.read(view, range, RangeOptions.DEFAULT.limit(limit), ResponseSize.unlimited());
    assertThat(page.count()).isEqualTo(expected.size());
    assertThat(page.keyValues())
        .extracting(found -> found.key().utf8() + "=" + found.value().utf8())
        .isEqualTo(expected.subList(0, Math.min(limit, expected.size())));
  }

  /** Few distinct ranges, so that many are read repeatedly. */
  private static KeyRange range(Random random, int keysMax) {
    int part = Math.max(1, keysMax / 8);
    int from = part * random.nextInt(8);
    return random.nextInt(8) == 0
        ? KeyRange.atLeast(key(from))
        : KeyRange.closedOpen(key(from), key(from + part * (1 + random.nextInt(3))));
  }

  private static Bytes key(int number) {
    return Bytes.utf8("k%05d".formatted(number));
  }

  @Test
  void read_whileAllKeysAreChangedAtOnce_seesAllOrNoneOfAChange() throws Exception {
    int keys = 150;
    putServices(keys);
    AtomicBoolean isOver = new AtomicBoolean();
    ExecutorService readers = Executors.newFixedThreadPool(3);
    try {
      List<Future<Long>> reads = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        reads.add(readers.submit(() -> readWhile(isOver, keys)));
      }
      for (int i = 0; i < 300; i++) {
        String value = "v" + i;
        change(writer -> {
          for (int k = 0; k < keys; k++) {
            put(writer, "services/%05d".formatted(k), value);
          }
        });
      }
      isOver.set(true);
      for (Future<Long> read : reads) {
        assertThat(read.get()).isPositive();
      }
    } finally {
      isOver.set(true);
      readers.shutdownNow();
    }
  }

  private long readWhile(AtomicBoolean isOver, int keys) {
    long last = 0;
    while (!isOver.get()) {
      long before = last;
      last =
          store.read(view -> {
            List<KeyValue> found = read(view, SERVICES, keys);
            assertThat(found).hasSize(keys);
            long mod = found.get(0).modRevision().value();
            assertThat(found).allMatch(each -> each.modRevision().value() == mod);
            assertThat(mod).isEqualTo(view.revision()).isGreaterThanOrEqualTo(before);
            return mod;
          });
    }
    return last;
  }
}
