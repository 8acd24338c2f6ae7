package io.replistore.core.internal.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random commits and reads, compared with a JDK sorted map. The name of a failed run contains its
 * seed; -Dstorage.seed=n runs only that seed.
 */
public abstract class StorageModelContract {
  private static final int SEED_COUNT = 4;
  private static final int STEP_COUNT = 400;

  @TempDir Path temp;
  private OrderedStorage storage;
  private Random random;
  private Map<Table, NavigableMap<byte[], byte[]>> model;
  private int checkpointCount;

  /** Opens an empty storage. {@code directory} does not exist yet and is reserved for it. */
  protected abstract OrderedStorage open(Path directory);

  static long[] seeds() {
    Long seed = Long.getLong("storage.seed");
    return seed != null ? new long[] {seed} : new Random().longs(SEED_COUNT).toArray();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void randomSteps_anySeed_agreeWithModel(long seed) {
    random = new Random(seed);
    model = emptyModel();
    storage = open(temp.resolve("data"));
    try {
      for (int step = 0; step < STEP_COUNT; step++) {
        runStep();
      }
    } finally {
      storage.close();
    }
  }

  private void runStep() {
    int dice = random.nextInt(100);
    if (dice < 50) {
      commitBatch();
    } else if (dice < 70) {
      checkPointGets();
    } else if (dice < 96) {
      checkRange();
    } else if (dice < 99) {
      storage.flush();
    } else {
      checkpointAndRestore();
    }
  }

  private void commitBatch() {
    try (StorageBatch batch = storage.newBatch()) {
      for (int i = random.nextInt(20); i >= 0; i--) {
        Table table = table();
        byte[] key = key();
        if (random.nextInt(3) == 0) {
          batch.delete(table, key);
          model.get(table).remove(key);
        } else {
          byte[] value = new byte[random.nextInt(200)];
          random.nextBytes(value);
          batch.put(table, key, value);
          model.get(table).put(key, value);
        }
      }
      storage.commit(batch);
    }
  }

  private void checkPointGets() {
    for (int i = 0; i < 10; i++) {
      Table table = table();
      byte[] key = key();
      assertThat(storage.get(table, key)).isEqualTo(model.get(table).get(key));
    }
  }

  /** Reads a range after further commits have happened. */
  private void checkRange() {
    Table table = table();
    NavigableMap<byte[], byte[]> expected = copy(model).get(table);
    byte[] from = key();
    byte[] to = random.nextInt(4) == 0 ? null : key();
    try (StorageSnapshot snapshot = storage.snapshot()) {
      commitBatch();
      try (StorageIterator iterator = snapshot.iterator(table, from, to)) {
        checkFrom(iterator, expected, from, to);
        for (int i = 0; i < 3; i++) {
          byte[] key = key();
          iterator.seek(key);
          checkFrom(iterator, expected, max(from, key), to);
        }
      }
      if (to != null) {
        try (StorageIterator iterator = snapshot.descendingIterator(table, from, to)) {
          checkDown(iterator, expected.headMap(to, false), from, to);
          byte[] key = key();
          iterator.seek(key);
          checkDown(iterator, expected.headMap(to, false), from, key);
        }
      }
    }
  }

  private static void checkFrom(
      StorageIterator iterator, NavigableMap<byte[], byte[]> expected, byte[] from, byte[] to) {
    for (var entry : expected.tailMap(from, true).entrySet()) {
      if (to != null && Arrays.compareUnsigned(entry.getKey(), to) >= 0) {
        break;
      }
      assertThat(iterator.isValid()).isTrue();
      assertThat(iterator.key()).isEqualTo(entry.getKey());
      assertThat(iterator.value()).isEqualTo(entry.getValue());
      iterator.next();
    }
    assertThat(iterator.isValid()).isFalse();
  }

  private static void checkDown(
      StorageIterator iterator,
      NavigableMap<byte[], byte[]> expected,
      byte[] lowest,
      byte[] highest) {
    for (var entry : expected.descendingMap().entrySet()) {
      byte[] key = entry.getKey();
      if (Arrays.compareUnsigned(key, lowest) >= 0 && Arrays.compareUnsigned(key, highest) <= 0) {
        assertThat(iterator.key()).isEqualTo(key);
        assertThat(iterator.value()).isEqualTo(entry.getValue());
        iterator.next();
      }
    }
    assertThat(iterator.isValid()).isFalse();
  }

  private void checkpointAndRestore() {
    Path checkpoint = temp.resolve("checkpoint" + checkpointCount++);
    storage.checkpoint(checkpoint);
    Map<Table, NavigableMap<byte[], byte[]>> then = copy(model);
    if (random.nextBoolean()) {
      commitBatch();
      storage.restore(checkpoint);
      model = then;
    }
  }

  private Table table() {
    return Table.values()[random.nextInt(Table.values().length)];
  }

  /** Short keys from a small alphabet, so that they repeat. Some letters are negative as bytes. */
  private byte[] key() {
    byte[] key = new byte[random.nextInt(4)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (random.nextInt(6) * 51);
    }
    return key;
  }

  private static byte[] max(byte[] a, byte[] b) {
    return Arrays.compareUnsigned(a, b) >= 0 ? a : b;
  }

  private static Map<Table, NavigableMap<byte[], byte[]>> emptyModel() {
    Map<Table, NavigableMap<byte[], byte[]>> model = new EnumMap<>(Table.class);
    for (Table table : Table.values()) {
      model.put(table, new TreeMap<>(Arrays::compareUnsigned));
    }
    return model;
  }

  private static Map<Table, NavigableMap<byte[], byte[]>> copy(
      Map<Table, NavigableMap<byte[], byte[]>> model) {
    Map<Table, NavigableMap<byte[], byte[]>> copy = emptyModel();
    model.forEach((table, entries) -> copy.get(table).putAll(entries));
    return copy;
  }
}
