package io.replistore.core.internal.store.mvcc.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.store.mvcc.Compactor;
import io.replistore.core.internal.store.mvcc.DryRun;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random reads return what filtering and sorting a copy of the state at their revision returns. */
class RangeReaderModelTest {
  private static final int BATCHES = Boolean.getBoolean("replistore.full") ? 1_000 : 60;
  private static final int KEYS = 1_200;
  private static final int[] VALUE_LENGTHS = {0, 1, 1, 2, 300, 1_100};

  @TempDir Path directory;
  private final Map<Long, List<KeyValue>> states = new HashMap<>(Map.of(1L, List.of()));
  private final Map<Bytes, KeyValue> model = new TreeMap<>();
  private final List<ReadView> views = new ArrayList<>();
  private Random random;

  /** The smaller caches evict spans and forget changes all the time. */
  @ParameterizedTest
  @CsvSource({"0, true", "300000, true", "40000, false", "600000, false", "16000000, false"})
  void read_anyOptionsAndRevision_matchesTheModel(long cacheBytes, boolean onDisk) {
    random = new Random(Long.getLong("replistore.seed", 0) + cacheBytes);
    OrderedStorage storage =
        onDisk ? RocksDbStorage.open(directory, RocksDbOptions.DEFAULT) : new InMemoryStorage();
    try (MvccStore store = new MvccStore(storage, new NoCommitListener(), cacheBytes, 1 << 20)) {
      try {
        for (int index = 1; index <= BATCHES; index++) {
          step(store, index);
        }
      } finally {
        views.forEach(ReadView::close);
      }
    }
  }

  private void step(MvccStore store, long index) {
    try (MvccWriter writer = store.newWriter()) {
      if (random.nextInt(30) == 0) {
        writer.compact(readable(writer));
      }
      for (int requests = random.nextInt(3); requests >= 0; requests--) {
        change(writer);
        states.put(writer.revision(), List.copyOf(model.values()));
        check(writer, writer.revision());
        writer.endRequest();
      }
      writer.commit(index, 1);
    }
    new Compactor(store, Runnable::run).start();
    // The writer takes previous versions from the read cache, in another form than from the index.
    model.values().stream().limit(30).forEach(each -> store.remember(each, store.revision()));
    views.add(store.read());
    if (views.size() > 3) {
      views.remove(0).close();
    }
    for (ReadView view : views) {
      check(view, view.revision());
      check(view, readable(view));
    }
    try (DryRun repeated = store.dryRun(store.read(this::readable))) {
      check(repeated, repeated.revision());
    }
  }

  private long readable(KeyReader reader) {
    return Math.max(Math.max(1, reader.compactRevision()), reader.revision() - random.nextInt(12));
  }

  private void change(MvccWriter writer) {
    if (random.nextInt(20) == 0) {
      delete(writer, range());
      return;
    }
    Revision next = Revision.of(writer.revision() + 1);
    int count = random.nextInt(10) == 0 ? 600 : 5;
    for (int number : random.ints(count, 0, KEYS).distinct().toArray()) {
      if (random.nextInt(4) == 0) {
        delete(writer, KeyRange.single(key(number)));
      } else {
        put(writer, key(number), next);
      }
    }
  }

  private void delete(MvccWriter writer, KeyRange range) {
    writer.delete(range);
    model.keySet().removeIf(range::contains);
  }

  private void put(MvccWriter writer, Bytes key, Revision mod) {
    int length = VALUE_LENGTHS[random.nextInt(VALUE_LENGTHS.length)];
    Bytes value = Bytes.utf8(String.valueOf(random.nextInt(10)).repeat(length));
    writer.put(key, value, LeaseId.NONE, writer.latest(key));
    KeyValue old = model.get(key);
    Revision create = old == null ? mod : old.createRevision();
    model.put(
        key,
        new KeyValue(key, value, create, mod, old == null ? 1 : old.version() + 1, LeaseId.NONE));
  }

  private void check(KeyReader reader, long at) {
    KeyRange range = range();
    Sort.Target target =
        random.nextBoolean() ? Sort.Target.KEY : Sort.Target.values()[random.nextInt(5)];
    Sort sort = new Sort(target, random.nextBoolean());
    long limit =
        random.nextInt(8) == 0
            ? RangeOptions.UNLIMITED
            : 1 + random.nextInt(random.nextBoolean() ? 3 : KEYS);
    Revision minMod = Revision.of(random.nextBoolean() ? 1 : readable(reader));
    boolean keysOnly = random.nextInt(4) == 0;
    RangeOptions full =
        RangeOptions.DEFAULT
            .atRevision(Revision.of(at))
            .sort(sort)
            .limit(limit)
            .minModRevision(minMod);
    RangeOptions options = keysOnly ? full.keysOnly() : full;

    List<KeyValue> all =
        states.get(at).stream().filter(each -> range.contains(each.key())).toList();
    List<KeyValue> matching =
        all.stream()
            .filter(each -> !each.modRevision().isBefore(minMod))
            .sorted(sort.descending() ? order(target).reversed() : order(target))
            .map(each -> keysOnly ? each.withoutValue() : each)
            .toList();
    assertThat(RangeReader.read(reader, range, options, ResponseSize.unlimited()))
        .as("%s %s", range, options)
        .isEqualTo(
            new RangePage(
                matching.stream().limit(limit).toList(), matching.size() > limit, all.size()));
    if (random.nextInt(4) == 0) {
      assertThat(
              RangeReader.read(reader, range, full.countOnly(), ResponseSize.unlimited()).count())
          .isEqualTo(all.size());
    }
  }

  private static Comparator<KeyValue> order(Sort.Target target) {
    return switch (target) {
      case KEY -> Comparator.comparing(KeyValue::key);
      case VERSION -> Comparator.comparingLong(KeyValue::version);
      case CREATE_REVISION -> Comparator.comparing(KeyValue::createRevision);
      case MOD_REVISION -> Comparator.comparing(KeyValue::modRevision);
      case VALUE -> Comparator.comparing(KeyValue::value);
    };
  }

  /** Few distinct starts, so that scans are repeated. */
  private KeyRange range() {
    int from = 75 * random.nextInt(KEYS / 75);
    return random.nextInt(3) == 0
        ? KeyRange.atLeast(key(from))
        : KeyRange.closedOpen(key(from), key(from + 1 + random.nextInt(300)));
  }

  /** Every second key is the immediate successor of another, which is where spans end. */
  private static Bytes key(int number) {
    return Bytes.utf8((1_000 + number / 2) + "\0".repeat(number % 2));
  }
}
