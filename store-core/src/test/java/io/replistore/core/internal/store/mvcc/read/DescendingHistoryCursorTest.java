package io.replistore.core.internal.store.mvcc.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.Compactor;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.read.KeyReader.Found;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Short keys of awkward bytes, which are prefixes of each other and have many generations. */
class DescendingHistoryCursorTest {
  private static final byte[] ALPHABET = {0, 1, 2, (byte) 0xff};

  private final Random random = new Random(Long.getLong("replistore.seed", 0));

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anyRangeAndRevision_isTheReverseOfTheAscendingCursor(boolean onDisk) {
    OrderedStorage storage =
        onDisk ? RocksDbStorage.open(directory, RocksDbOptions.DEFAULT) : new InMemoryStorage();
    try (MvccStore store = new MvccStore(storage, new NoCommitListener(), 1)) {
      for (int index = 1; index <= 300; index++) {
        change(store, index);
        try (ReadView view = store.read()) {
          KeyRange range = range();
          long at = readable(view);
          assertThat(read(view, range, at, Direction.DESCENDING))
              .as("%s at %s", range, at)
              .isEqualTo(read(view, range, at, Direction.ASCENDING).reversed());
        }
      }
    }
  }

  private void change(MvccStore store, long index) {
    try (MvccWriter writer = store.newWriter()) {
      if (index % 70 == 0) {
        writer.compact(readable(writer));
      }
      for (Bytes key : Stream.generate(this::key).limit(6).distinct().toList()) {
        IndexEntry latest = writer.latest(key);
        if (latest != null && random.nextInt(3) == 0) {
          writer.delete(key, latest);
        } else {
          writer.put(key, key, LeaseId.NONE, latest);
        }
      }
      writer.endRequest();
      writer.commit(index, 1);
    }
    new Compactor(store, Runnable::run).start();
  }

  private long readable(KeyReader reader) {
    return random.nextLong(Math.max(1, reader.compactRevision()), reader.revision() + 1);
  }

  private Bytes key() {
    byte[] key = new byte[1 + random.nextInt(3)];
    for (int i = 0; i < key.length; i++) {
      key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
    }
    return Bytes.of(key);
  }

  private KeyRange range() {
    KeyRange upper = random.nextBoolean() ? KeyRange.all() : KeyRange.atLeast(key());
    KeyRange both = upper.before(key());
    return both.isEmpty() ? upper : both;
  }

  private static List<Found> read(ReadView view, KeyRange range, long at, Direction direction) {
    List<Found> found = new ArrayList<>();
    try (EntryCursor cursor = view.historyAt(range, at, direction)) {
      for (; cursor.isValid(); cursor.next()) {
        found.add(new Found(cursor.key(), cursor.entry()));
      }
    }
    return found;
  }
}
