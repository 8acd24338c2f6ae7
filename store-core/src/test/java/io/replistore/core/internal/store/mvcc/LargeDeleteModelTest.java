package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.RangeReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes of too many keys to track individually, between other changes of one batch. */
class LargeDeleteModelTest {
  private static final int KEYS = 4 * MvccWriter.LISTED_MAX;
  private static final int STEPS = 30;

  private final TreeMap<Bytes, Bytes> model = new TreeMap<>();

  private static Bytes key(int number) {
    return Bytes.utf8("k%05d".formatted(number));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void changes_inABatch_areVisibleToLaterChanges(long seed) {
    Random random = new Random(seed);
    try (MvccStore store = new MvccStore(new InMemoryStorage(), new NoCommitListener(), 1 << 20)) {
      MvccWriter writer = store.newWriter();
      for (int step = 0; step < STEPS; step++) {
        change(random, writer);
        writer.endRequest();
        assertSame(seed, writer);
        if (random.nextInt(5) == 0) {
          writer.commit(step + 1, 1);
          writer.close();
          assertPublished(store);
          writer = store.newWriter();
        }
      }
      writer.close();
    }
  }

  private void change(Random random, MvccWriter writer) {
    int from = random.nextInt(KEYS);
    switch (random.nextInt(4)) {
      case 0 -> {
        for (int i = 0; i < KEYS; i++) {
          put(writer, i, random);
        }
      }
      case 1 -> put(writer, from, random);
      default -> {
        int to = from + 1 + random.nextInt(KEYS - from);
        KeyRange range =
            random.nextInt(4) == 0
                ? KeyRange.atLeast(key(from))
                : KeyRange.closedOpen(key(from), key(to));
        NavigableMap<Bytes, Bytes> inside = inModel(range);
        assertThat(writer.delete(range)).isEqualTo(inside.size());
        inside.clear();
      }
    }
  }

  private void put(MvccWriter writer, int number, Random random) {
    Bytes value = Bytes.utf8(Integer.toString(random.nextInt()));
    writer.put(key(number), value, LeaseId.NONE, writer.latest(key(number)));
    model.put(key(number), value);
  }

  private NavigableMap<Bytes, Bytes> inModel(KeyRange range) {
    Bytes end = range.endExclusive();
    return end == null
        ? model.tailMap(range.start(), true)
        : model.subMap(range.start(), true, end, false);
  }

  private void assertSame(long seed, MvccWriter writer) {
    List<Bytes> found = new ArrayList<>();
    try (EntryCursor cursor = writer.latest(KeyRange.all())) {
      for (; cursor.isValid(); cursor.next()) {
        found.add(cursor.key());
      }
    }
    assertThat(found).as("seed %s", seed).isEqualTo(List.copyOf(model.keySet()));
    for (int i = 0; i < KEYS; i += 7) {
      assertThat(writer.latest(key(i)) != null).isEqualTo(model.containsKey(key(i)));
    }
  }

  /** Also reads through the cache, which stores each key that is found. */
  private void assertPublished(MvccStore store) {
    try (ReadView view = store.read()) {
      RangePage page =
          RangeReader.read(view, KeyRange.all(), RangeOptions.DEFAULT, ResponseSize.unlimited());
      assertThat(page.keyValues())
          .extracting(found -> found.value())
          .isEqualTo(List.copyOf(model.values()));
      for (int i = 0; i < KEYS; i++) {
        var cached = store.cached(key(i), view.revision());
        assertThat(cached == null || cached.value().equals(model.get(key(i)))).isTrue();
      }
      page.keyValues().forEach(found -> store.remember(found, view.revision()));
    }
  }
}
