package io.replistore.core.internal.store.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteCacheTest {
  private static Bytes key(int number) {
    return Bytes.utf8("key" + number);
  }

  private static IndexEntry entry(int mod) {
    return new IndexEntry(mod - 1, mod, mod % 7, mod + 1, -mod, mod % 100, null);
  }

  @Test
  void get_ofWhatFits_findsNearlyAll() {
    WriteCache cache = new WriteCache(1 << 20);
    for (int i = 1; i <= 2000; i++) {
      cache.put(key(i), entry(i));
    }

    int found = 0;
    for (int i = 1; i <= 2000; i++) {
      Optional<IndexEntry> cached = cache.get(key(i));
      if (cached != null) {
        assertThat(cached).contains(entry(i));
        found++;
      }
    }

    assertThat(found).isGreaterThan(1800);
  }

  @Test
  void put_ofMoreThanFits_keepsTheNewest() {
    WriteCache cache = new WriteCache(50_000);
    for (int i = 1; i <= 10_000; i++) {
      cache.put(key(i), entry(i));
    }

    assertThat(cache.get(key(1))).isNull();
    assertThat(cache.get(key(10_000))).contains(entry(10_000));
  }

  @Test
  void put_ofLongKeys_keepsFew() {
    WriteCache cache = new WriteCache(100_000);
    for (int i = 1; i <= 200; i++) {
      cache.put(longKey(i), entry(i));
    }

    int found = 0;
    for (int i = 1; i <= 200; i++) {
      found += cache.get(longKey(i)) == null ? 0 : 1;
    }

    assertThat(found).isBetween(1, 10);
  }

  @Test
  void get_ofADeletedKey_reportsItAbsent() {
    WriteCache cache = new WriteCache(1 << 20);
    cache.put(key(1), entry(1));

    cache.putAbsent(key(1), 2);

    assertThat(cache.get(key(1))).isEmpty();
    assertThat(cache.get(key(2))).isNull();
  }

  private static Bytes longKey(int number) {
    return Bytes.utf8("k".repeat(10_000) + number);
  }

  /** The cache holds only the latest put, regardless of removals and evictions. */
  @ParameterizedTest
  @ValueSource(longs = {0, 10_000, 20_000, 1 << 20})
  void get_afterRandomChanges_isTheNewestVersionOrNothing(long bytesMax) {
    WriteCache cache = new WriteCache(bytesMax);
    Map<Bytes, IndexEntry> model = new HashMap<>();
    Random random = new Random(1);
    for (int i = 1; i <= 20_000; i++) {
      Bytes key = key(random.nextInt(500));
      if (random.nextInt(4) == 0) {
        cache.putAbsent(key, i);
        model.remove(key);
      } else {
        cache.put(key, entry(i));
        model.put(key, entry(i));
      }
      if (i % 5000 == 0) {
        IntStream.range(0, 250).mapToObj(WriteCacheTest::key).forEach(cache::remove);
        IntStream.range(0, 250).mapToObj(WriteCacheTest::key).forEach(model::remove);
      }
      Bytes requested = key(random.nextInt(500));
      Optional<IndexEntry> cached = cache.get(requested);
      if (cached != null) {
        assertThat(cached).isEqualTo(Optional.ofNullable(model.get(requested)));
      }
    }
  }
}
