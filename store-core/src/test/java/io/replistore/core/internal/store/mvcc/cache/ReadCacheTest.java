package io.replistore.core.internal.store.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadCacheTest {
  private static final long SEED = 90_125;
  private static final Bytes KEY = Bytes.utf8("a");

  private static KeyValue version(long mod) {
    return new KeyValue(KEY, value(mod), Revision.of(2), Revision.of(mod), mod - 1, LeaseId.NONE);
  }

  private static Bytes value(long mod) {
    return Bytes.utf8("v" + mod);
  }

  private static IndexEntry entry(long mod) {
    return new IndexEntry(2, mod, 3, mod - 1, 0, value(mod).length(), value(mod));
  }

  private static void update(ReadCache cache, long mod) {
    cache.update(KEY, entry(mod));
  }

  @Test
  void get_entryNewerThanTheReader_isIgnored() {
    ReadCache cache = new ReadCache(1 << 20);
    cache.fill(version(5), 5);

    assertThat(cache.get(KEY, 4)).isNull();
    assertThat(cache.get(KEY, 5)).isEqualTo(version(5));
  }

  @Test
  void update_ofAnUnreadKey_addsNothing() {
    ReadCache cache = new ReadCache(1 << 20);
    update(cache, 5);

    assertThat(cache.get(KEY, 5)).isNull();
  }

  @Test
  void update_ofAKeyThatWasRead_keepsTheValue() {
    ReadCache cache = new ReadCache(1 << 20);
    cache.fill(version(5), 5);
    update(cache, 6);

    assertThat(cache.get(KEY, 5)).isNull();
    assertThat(cache.get(KEY, 6)).isEqualTo(version(6));
    assertThat(cache.peek(KEY)).isEqualTo(version(6));
  }

  @Test
  void fill_byAStaleReader_isIgnored() {
    ReadCache cache = new ReadCache(1 << 20);
    update(cache, 5);
    cache.remove(KEY, 6);

    cache.fill(version(5), 5);

    assertThat(cache.get(KEY, 6)).isNull();
    assertThat(cache.peek(KEY)).isNull();
  }

  @Test
  void fill_overANewerEntry_keepsTheNewerEntry() {
    ReadCache cache = new ReadCache(1 << 20);
    cache.fill(version(4), 4);
    update(cache, 5);

    cache.fill(version(3), 9);

    assertThat(cache.get(KEY, 9)).isEqualTo(version(5));
  }

  @Test
  void clear_forReplacedContent_keepsOldReadersFromFilling() {
    ReadCache cache = new ReadCache(1 << 20);
    cache.fill(version(5), 5);
    cache.clear(9);

    cache.fill(version(5), 8);
    assertThat(cache.get(KEY, 9)).isNull();

    cache.fill(version(5), 9);
    assertThat(cache.get(KEY, 9)).isEqualTo(version(5));
  }

  @Test
  void weight_isBounded() {
    ReadCache cache = new ReadCache(10_000);
    for (int i = 2; i < 1000; i++) {
      Bytes key = Bytes.utf8("k" + i);
      cache.fill(new KeyValue(key, key, Revision.of(i), Revision.of(i), 1, LeaseId.NONE), i);
    }

    long held = 0;
    for (int i = 2; i < 1000; i++) {
      held += cache.peek(Bytes.utf8("k" + i)) == null ? 0 : 1;
    }

    assertThat(held).isBetween(1L, 60L);
  }

  /** Each cache hit must match the storage at the reader's revision. */
  @ParameterizedTest
  @ValueSource(longs = {1500, 1 << 20})
  void readers_withAConcurrentWriter_getTheVersionOfTheirOwnRevision(long cacheBytesMax)
      throws Exception {
    MvccStore store = new MvccStore(new InMemoryStorage(), new NoCommitListener(), cacheBytesMax);
    AtomicBoolean done = new AtomicBoolean();
    List<CompletableFuture<Long>> readers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Random random = new Random(SEED + i);
      readers.add(OwnThread.call(() -> readUntil(done, store, random)));
    }

    write(store, new Random(SEED), 6000);
    done.set(true);

    for (CompletableFuture<Long> reader : readers) {
      assertThat(reader.get()).isPositive();
    }
    store.close();
  }

  private static Bytes randomKey(Random random) {
    return Bytes.utf8("k" + random.nextInt(12));
  }

  private static void write(MvccStore store, Random random, int batches) {
    for (int i = 1; i <= batches; i++) {
      try (MvccWriter writer = store.newWriter()) {
        for (int request = random.nextInt(3); request >= 0; request--) {
          Bytes key = randomKey(random);
          IndexEntry entry = writer.latest(key);
          if (entry != null && random.nextInt(3) == 0) {
            writer.delete(key, entry);
          } else {
            writer.put(key, Bytes.utf8("v" + i), LeaseId.NONE, entry);
          }
          writer.endRequest();
        }
        writer.commit(i, 1);
      }
    }
  }

  private static long readUntil(AtomicBoolean done, MvccStore store, Random random) {
    long compared = 0;
    while (!done.get() || compared == 0) {
      try (ReadView view = store.read()) {
        for (int i = 0; i < 8; i++) {
          Bytes key = randomKey(random);
          KeyValue cached = store.cached(key, view.revision());
          KeyValue stored = view.keyValue(key);
          if (cached != null) {
            assertThat(cached).as("at revision %d", view.revision()).isEqualTo(stored);
            compared++;
          } else if (stored != null) {
            store.remember(stored, view.revision());
          }
        }
      }
    }
    return compared;
  }
}
