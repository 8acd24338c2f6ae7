package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.read.RangeReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The count of a paged range is always correct, and is not recomputed for each page. */
class RangeCountsTest {
  private static final int KEYS = 6_000;
  private static final int LIMIT = 100;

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
    return store.read(
        view -> RangeReader.read(view, KeyRange.atLeast(start), options, ResponseSize.unlimited()));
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
