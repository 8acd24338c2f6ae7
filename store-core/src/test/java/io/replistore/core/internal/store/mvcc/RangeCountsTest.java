package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.read.RangeReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The count of a paged range is always correct, and is not recomputed for each page. */
class RangeCountsTest {
  private static final int KEYS = 6_000;
  private static final int LIMIT = 100;
  private static final RangeOptions DOWN =
      RangeOptions.DEFAULT.sort(Sort.descending(Sort.Target.KEY));

  private final StepCounter counter = new StepCounter();
  private final MvccStore store =
      new MvccStore(
          counter.counting(new InMemoryStorage()), new NoCommitListener(), 1, Long.MAX_VALUE);
  private final TreeSet<Bytes> keys = new TreeSet<>();
  private long index;

  @AfterEach
  void close() {
    store.close();
  }

  private static Bytes key(int number) {
    return Bytes.utf8("k%05d".formatted(number));
  }

  private void change(int[] numbers, boolean puts) {
    try (MvccWriter writer = store.newWriter()) {
      for (int number : numbers) {
        IndexEntry previous = writer.latest(key(number));
        if (puts) {
          writer.put(key(number), Bytes.empty(), LeaseId.NONE, previous);
          keys.add(key(number));
        } else if (previous != null) {
          writer.delete(key(number), previous);
          keys.remove(key(number));
        }
      }
      RangePage all =
          RangeReader.read(
              writer,
              KeyRange.atLeast(key(0)),
              RangeOptions.DEFAULT.countOnly(),
              ResponseSize.unlimited());
      assertThat(all.count()).isEqualTo(keys.size());
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  private RangePage page(Bytes start, RangeOptions options) {
    return page(KeyRange.atLeast(start), options);
  }

  private RangePage page(KeyRange range, RangeOptions options) {
    return store.read(view -> RangeReader.read(view, range, options, ResponseSize.unlimited()));
  }

  private static Bytes after(RangePage page) {
    Bytes last = page.keyValues().get(page.keyValues().size() - 1).key();
    return last.concat(Bytes.of((byte) 0));
  }

  private static int[] all() {
    return new Random(0).ints(0, KEYS).limit(KEYS).distinct().toArray();
  }

  @Test
  void pages_ofALargeRange_eachCostsWhatItReturns() {
    change(all(), true);
    int size = keys.size();
    RangePage first = page(key(0), RangeOptions.DEFAULT.limit(LIMIT));
    assertThat(first.count()).isEqualTo(size);

    long before = counter.steps();
    int pages = 0;
    for (RangePage page = first; page.more(); pages++) {
      page = page(after(page), RangeOptions.DEFAULT.limit(LIMIT));
      size -= LIMIT;
      assertThat(page.count()).isEqualTo(size);
    }
    // The returned entries, plus those of the previous page.
    assertThat(counter.steps() - before).isLessThan(pages * 3L * LIMIT);
  }

  @Test
  void pages_afterTheSamePagesWereReadLongAgo_eachCostsWhatItReturns() {
    change(IntStream.range(0, KEYS).toArray(), true);
    RangeOptions options = RangeOptions.DEFAULT.limit(LIMIT);
    IntStream.range(0, 10).forEach(i -> page(key(i * LIMIT), options));
    change(IntStream.range(0, KEYS / 4).toArray(), true);
    page(key(0), options);
    long before = counter.steps();

    for (int i = 1; i < 10; i++) {
      assertThat(page(key(i * LIMIT), options).count()).isEqualTo(KEYS - i * LIMIT);
    }

    assertThat(counter.steps() - before).isLessThan(10 * 3L * LIMIT);
  }

  /** The store has no cache of recent changes, so an old revision is read from the history. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void descendingPages_ofALargeRange_eachCostsWhatItReturns(boolean isOld) {
    change(all(), true);
    List<Bytes> expected = List.copyOf(keys.descendingSet());
    RangeOptions options = DOWN.limit(LIMIT).atRevision(Revision.of(store.revision()));
    if (isOld) {
      change(IntStream.range(0, KEYS / 10).map(i -> 10 * i).toArray(), false);
    }
    RangePage page = page(KeyRange.all(), options);
    long before = counter.steps() + counter.seeks();

    for (int passed = LIMIT; page.more(); passed += LIMIT) {
      page = page(KeyRange.all().before(page.keyValues().getLast().key()), options);
      assertThat(page.count()).isEqualTo(expected.size() - passed);
      assertThat(page.keyValues().getFirst().key()).isEqualTo(expected.get(passed));
    }

    assertThat(counter.steps() + counter.seeks() - before).isLessThan(3L * expected.size());
  }

  @Test
  void descendingPage_oldRevisionOfKeysWithManyVersions_skipsTheVersions() {
    int[] few = {1, 2, 3};
    for (int version = 1; version <= 200; version++) {
      change(few, true);
    }
    long before = counter.steps();

    RangePage page = page(KeyRange.all(), DOWN.limit(3).atRevision(Revision.of(101)));

    assertThat(page.keyValues()).map(KeyValue::version).containsExactly(100L, 100L, 100L);
    assertThat(counter.steps() - before).isLessThan(30);
  }

  @Test
  void count_ofAFewKeysAtEitherEndOfACountedRange_doesNotPassTheOthers() {
    change(IntStream.range(0, KEYS).toArray(), true);
    RangeOptions count = RangeOptions.DEFAULT.countOnly();
    page(KeyRange.all(), count);
    long before = counter.steps();

    assertThat(page(KeyRange.all().before(key(5)), count).count()).isEqualTo(5);
    assertThat(page(KeyRange.atLeast(key(KEYS - 5)), count).count()).isEqualTo(5);

    assertThat(counter.steps() - before).isLessThan(100);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void count_rangeShrinksAtEitherEndWhileKeysChange_isCorrect(long seed) {
    Random random = new Random(seed);
    change(all(), true);
    int low = 0;
    int high = KEYS;
    while (high - low > 200) {
      change(random.ints(random.nextInt(20), 0, KEYS).distinct().toArray(), random.nextBoolean());
      if (random.nextInt(4) == 0) {
        low += random.nextInt(100);
      } else {
        high -= random.nextInt(100);
      }
      RangePage page = page(KeyRange.closedOpen(key(low), key(high)), DOWN.limit(3));
      assertThat(page.count())
          .as("seed %s", seed)
          .isEqualTo(keys.subSet(key(low), key(high)).size());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void pages_whileKeysChange_countIsCorrect(long seed) {
    Random random = new Random(seed);
    change(all(), true);
    Bytes start = key(0);
    RangePage pinned = page(start, RangeOptions.DEFAULT.limit(LIMIT));
    Revision at = Revision.of(store.revision());
    int pinnedCount = keys.size();
    for (int step = 0; step < 150; step++) {
      change(random.ints(random.nextInt(20), 0, KEYS).distinct().toArray(), random.nextBoolean());
      RangePage page = page(start, RangeOptions.DEFAULT.limit(1 + random.nextInt(300)));
      assertThat(page.count()).as("seed %s", seed).isEqualTo(keys.tailSet(start).size());
      start = page.more() && random.nextInt(10) > 0 ? after(page) : key(random.nextInt(KEYS / 2));
      assertThat(page(start, RangeOptions.DEFAULT.countOnly()).count())
          .isEqualTo(keys.tailSet(start).size());
      if (pinned.more()) {
        pinned = page(after(pinned), RangeOptions.DEFAULT.limit(LIMIT).atRevision(at));
        pinnedCount -= LIMIT;
        assertThat(pinned.count()).isEqualTo(pinnedCount);
      }
      if (random.nextInt(30) == 0) {
        compact();
        pinned = page(key(0), RangeOptions.DEFAULT.limit(LIMIT));
        at = Revision.of(store.revision());
        pinnedCount = keys.size();
      }
    }
  }

  /** As when consumers take the items of a long queue, several in a batch. */
  @Test
  void transactions_thatReadTheFirstOfALargeRange_doNotCountItEachTime() {
    change(all(), true);
    int size = keys.size();
    KeyRange range = KeyRange.atLeast(key(0));
    RangeOptions first = RangeOptions.DEFAULT.limit(1);
    page(range.start(), first);

    long before = counter.steps();
    for (int batch = 0; batch < 10; batch++) {
      try (MvccWriter writer = store.newWriter()) {
        for (int i = 0; i < 10; i++) {
          RangePage page = RangeReader.read(writer, range, first, ResponseSize.unlimited());
          assertThat(page.count()).isEqualTo(size--);
          Bytes key = page.keyValues().get(0).key();
          writer.delete(key, Objects.requireNonNull(writer.latest(key)));
          writer.endRequest();
        }
        writer.commit(++index, 1);
      }
    }
    assertThat(counter.steps() - before).isLessThan(size);
  }

  @Test
  void count_largeValuesWerePut_isNotLearnedFromThem() {
    change(all(), true);
    page(key(0), RangeOptions.DEFAULT.countOnly());
    try (MvccWriter writer = store.newWriter()) {
      for (int i = 0; i < 200; i++) {
        Bytes other = Bytes.utf8("a" + i);
        writer.put(other, Bytes.of(new byte[256 << 10]), LeaseId.NONE, null);
      }
      writer.endRequest();
      writer.commit(++index, 1);
    }
    long before = counter.bytes();

    assertThat(page(key(0), RangeOptions.DEFAULT.countOnly()).count()).isEqualTo(keys.size());
    assertThat(counter.bytes() - before).isLessThan(10 << 20);
  }

  private void compact() {
    try (MvccWriter writer = store.newWriter()) {
      writer.compact(store.revision());
      writer.commit(++index, 1);
    }
    new Compactor(store, Runnable::run).start();
  }
}
