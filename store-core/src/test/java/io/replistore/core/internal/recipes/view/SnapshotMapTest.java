package io.replistore.core.internal.recipes.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Compares a snapshot's map view with a JDK map. */
class SnapshotMapTest {
  private static final long SEED = 31_007;
  private static final int NUMBERS = 60;

  private final Random random = new Random(SEED);

  private static Bytes bytes(int number) {
    return Bytes.of((byte) number);
  }

  private static TreeSnapshot snapshot(Map<Integer, String> entries) {
    EntryTree tree = null;
    for (Map.Entry<Integer, String> entry : entries.entrySet()) {
      Revision at = Revision.of(5);
      tree =
          EntryTree.put(
              tree,
              new KeyValue(
                  bytes(entry.getKey()), Bytes.utf8(entry.getValue()), at, at, 1, LeaseId.NONE));
    }
    return new TreeSnapshot(tree, Revision.of(5));
  }

  private static NavigableMap<Integer, String> map(Map<Integer, String> entries) {
    return snapshot(entries)
        .asMap(SnapshotMapTest::bytes, key -> (int) key.at(0), KeyValue::valueUtf8);
  }

  private TreeMap<Integer, String> randomEntries() {
    TreeMap<Integer, String> entries = new TreeMap<>();
    for (int i = random.nextInt(20); i > 0; i--) {
      int number = 1 + random.nextInt(NUMBERS);
      entries.put(number, "v" + number);
    }
    return entries;
  }

  @Test
  void randomMapsAndSubmaps_matchTheJdk() {
    for (int round = 0; round < 30; round++) {
      TreeMap<Integer, String> entries = randomEntries();
      check(map(entries), entries, 2);
    }
  }

  /** Compares all queries, including those on submaps. */
  private void check(
      NavigableMap<Integer, String> map, NavigableMap<Integer, String> expected, int depth) {
    assertThat(map).hasSize(expected.size()).isEqualTo(expected).hasToString(expected.toString());
    assertThat(map.isEmpty()).isEqualTo(expected.isEmpty());
    assertThat(map.navigableKeySet()).containsExactlyElementsOf(expected.navigableKeySet());
    assertThat(map.keySet()).hasSize(expected.size());
    assertThat(map.descendingKeySet()).containsExactlyElementsOf(expected.descendingKeySet());
    assertThat(map.navigableKeySet().descendingIterator())
        .toIterable()
        .containsExactlyElementsOf(expected.descendingKeySet());
    assertThat(map.values()).containsExactlyElementsOf(expected.values());
    assertThat(map.firstEntry()).isEqualTo(expected.firstEntry());
    assertThat(map.lastEntry()).isEqualTo(expected.lastEntry());
    int key = random.nextInt(NUMBERS + 2);
    checkAround(map, expected, key);
    if (depth > 0) {
      check(map.descendingMap(), expected.descendingMap(), depth - 1);
      checkParts(map, expected, key, depth - 1);
    }
  }

  private static void checkAround(
      NavigableMap<Integer, String> map, NavigableMap<Integer, String> expected, int key) {
    assertThat(map.get(key)).isEqualTo(expected.get(key));
    assertThat(map.containsKey(key)).isEqualTo(expected.containsKey(key));
    assertThat(map.lowerEntry(key)).isEqualTo(expected.lowerEntry(key));
    assertThat(map.floorEntry(key)).isEqualTo(expected.floorEntry(key));
    assertThat(map.ceilingEntry(key)).isEqualTo(expected.ceilingEntry(key));
    assertThat(map.higherEntry(key)).isEqualTo(expected.higherEntry(key));
    assertThat(map.lowerKey(key)).isEqualTo(expected.lowerKey(key));
    assertThat(map.floorKey(key)).isEqualTo(expected.floorKey(key));
    assertThat(map.ceilingKey(key)).isEqualTo(expected.ceilingKey(key));
    assertThat(map.higherKey(key)).isEqualTo(expected.higherKey(key));
    assertThat(map.navigableKeySet().floor(key)).isEqualTo(expected.floorKey(key));
    assertThat(map.navigableKeySet().ceiling(key)).isEqualTo(expected.ceilingKey(key));
    assertThat(map.navigableKeySet().lower(key)).isEqualTo(expected.lowerKey(key));
    assertThat(map.navigableKeySet().higher(key)).isEqualTo(expected.higherKey(key));
    assertThat(map.navigableKeySet().contains(key)).isEqualTo(expected.containsKey(key));
  }

  private void checkParts(
      NavigableMap<Integer, String> map,
      NavigableMap<Integer, String> expected,
      int key,
      int depth) {
    boolean inclusive = random.nextBoolean();
    boolean also = random.nextBoolean();
    int other = random.nextInt(NUMBERS + 2);
    checkPart(() -> map.headMap(key, inclusive), () -> expected.headMap(key, inclusive), depth);
    checkPart(() -> map.tailMap(key, inclusive), () -> expected.tailMap(key, inclusive), depth);
    checkPart(
        () -> map.subMap(key, inclusive, other, also),
        () -> expected.subMap(key, inclusive, other, also),
        depth);
  }

  private void checkPart(
      Supplier<NavigableMap<Integer, String>> part,
      Supplier<NavigableMap<Integer, String>> expected,
      int depth) {
    NavigableMap<Integer, String> known;
    try {
      known = expected.get();
    } catch (IllegalArgumentException e) {
      assertThatThrownBy(part::get).isInstanceOf(IllegalArgumentException.class);
      return;
    }
    check(part.get(), known, depth);
  }

  @Test
  void emptyMap_hasNoFirstOrLastEntry() {
    NavigableMap<Integer, String> map = map(Map.of());

    assertThatThrownBy(map::firstKey).isInstanceOf(NoSuchElementException.class);
    assertThatThrownBy(map::lastKey).isInstanceOf(NoSuchElementException.class);
    assertThatThrownBy(map.navigableKeySet()::first).isInstanceOf(NoSuchElementException.class);
    assertThat(map.firstEntry()).isNull();
    assertThat(map.headMap(3, true).descendingMap()).isEmpty();
  }

  @Test
  void map_cannotBeChanged() {
    NavigableMap<Integer, String> map = map(Map.of(1, "a"));

    for (Runnable change :
        List.<Runnable>of(
            () -> map.put(2, "b"),
            () -> map.remove(1),
            map::clear,
            map::pollFirstEntry,
            map::pollLastEntry,
            () -> map.navigableKeySet().pollFirst(),
            () -> map.keySet().remove(1),
            () -> map.entrySet().iterator().next().setValue("b"))) {
      assertThatThrownBy(change::run).isInstanceOf(UnsupportedOperationException.class);
    }
    assertThat(map).containsExactly(Map.entry(1, "a"));
  }

  @Test
  void asMap_ofBytes_hasWholeEntries() {
    NavigableMap<Bytes, KeyValue> map = snapshot(Map.of(1, "a", 2, "b")).asMap();

    assertThat(map.lastEntry().getValue().valueUtf8()).isEqualTo("b");
    assertThat(map.headMap(Bytes.empty(), true)).isEmpty();
    assertThat(map.tailMap(Bytes.empty(), false)).hasSize(2);
    assertThatThrownBy(() -> map.get(null)).isInstanceOf(NullPointerException.class);
  }
}
