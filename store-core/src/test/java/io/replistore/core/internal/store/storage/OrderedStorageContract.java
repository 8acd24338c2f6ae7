package io.replistore.core.internal.store.storage;

import static io.replistore.core.internal.store.storage.StorageEntries.START;
import static io.replistore.core.internal.store.storage.StorageEntries.bytes;
import static io.replistore.core.internal.store.storage.StorageEntries.delete;
import static io.replistore.core.internal.store.storage.StorageEntries.entries;
import static io.replistore.core.internal.store.storage.StorageEntries.get;
import static io.replistore.core.internal.store.storage.StorageEntries.key;
import static io.replistore.core.internal.store.storage.StorageEntries.put;
import static io.replistore.core.internal.store.storage.StorageEntries.rest;
import static io.replistore.core.internal.store.storage.StorageEntries.text;
import static io.replistore.core.internal.store.storage.Table.INDEX;
import static io.replistore.core.internal.store.storage.Table.META;
import static io.replistore.core.internal.store.storage.Table.REVISIONS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.StoreClosedException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract of every storage for reads, writes, snapshots and iterators. */
public abstract class OrderedStorageContract {
  @TempDir protected Path temp;
  protected OrderedStorage storage;

  /** Opens an empty storage. {@code directory} does not exist yet and is reserved for it. */
  protected abstract OrderedStorage open(Path directory);

  @BeforeEach
  void openStorage() {
    storage = open(temp.resolve("data"));
  }

  @AfterEach
  void closeStorage() {
    storage.close();
  }

  @Test
  void get_newestState_seesCommitsOnly() {
    assertThat(get(storage, META, "a")).isNull();
    try (StorageBatch batch = storage.newBatch()) {
      batch.put(META, bytes("a"), bytes("1"));
      assertThat(get(storage, META, "a")).isNull();
      storage.commit(batch);
    }
    assertThat(get(storage, META, "a")).isEqualTo("1");
    assertThat(get(storage, INDEX, "a")).isNull();
  }

  @Test
  void commit_sameKeyManyTimes_lastChangeWins() {
    put(storage, INDEX, "gone", "old");
    try (StorageBatch batch = storage.newBatch()) {
      batch.put(INDEX, bytes("gone"), bytes("1"));
      batch.delete(INDEX, bytes("gone"));
      batch.delete(INDEX, bytes("back"));
      batch.put(INDEX, bytes("back"), bytes("1"));
      batch.put(INDEX, bytes("back"), bytes("2"));
      batch.delete(INDEX, bytes("never"));
      storage.commit(batch);
    }
    assertThat(entries(storage, INDEX)).containsExactly("back=2");
  }

  @Test
  void newBatch_changes_reportsWhetherEmpty() {
    try (StorageBatch batch = storage.newBatch()) {
      assertThat(batch.isEmpty()).isTrue();
      storage.commit(batch);
    }
    try (StorageBatch batch = storage.newBatch()) {
      batch.delete(META, bytes("a"));
      assertThat(batch.isEmpty()).isFalse();
    }
  }

  @Test
  void iterator_keysAboveAscii_ordersUnsigned() {
    for (String key : List.of("\u00ff", "\u0080", "\u007f", "\u0000", "a", "aa", "a\u0000", "b")) {
      put(storage, INDEX, key, "");
    }
    assertThat(entries(storage, INDEX))
        .containsExactly("\u0000=", "a=", "a\u0000=", "aa=", "b=", "\u007f=", "\u0080=", "\u00ff=");
  }

  @Test
  void iterator_bounds_fromInclusiveToExclusive() {
    putLetters("abcde");
    assertThat(walk("b", "d")).isEqualTo("bc");
    assertThat(walk("aa", "dd")).isEqualTo("bcd");
    assertThat(walk("c", null)).isEqualTo("cde");
    assertThat(walk("", "c")).isEqualTo("ab");
    assertThat(walk("c", "c")).isEmpty();
    assertThat(walk("d", "b")).isEmpty();
    assertThat(walk("", "")).isEmpty();
  }

  @Test
  void seek_anyKey_staysWithinBounds() {
    putLetters("abcdef");
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator iterator = snapshot.iterator(INDEX, bytes("b"), bytes("e"))) {
      assertThat(text(iterator.key())).isEqualTo("b");
      iterator.seek(bytes("d"));
      assertThat(text(iterator.key())).isEqualTo("d");
      iterator.seek(bytes("bb"));
      assertThat(text(iterator.key())).isEqualTo("c");
      iterator.seek(bytes("a"));
      assertThat(text(iterator.key())).isEqualTo("b");
      iterator.seek(START);
      assertThat(rest(iterator)).containsExactly("b=b", "c=c", "d=d");
      iterator.seek(bytes("e"));
      assertThat(iterator.isValid()).isFalse();
      iterator.seek(bytes("z"));
      assertThat(iterator.isValid()).isFalse();
      iterator.seek(bytes("c"));
      assertThat(text(iterator.value())).isEqualTo("c");
    }
  }

  @Test
  void read_smallAndLargeEntries_returnsLengthAndContent() {
    Map<String, String> entries = new TreeMap<>();
    for (int length : new int[] {1, 5_000, 10, 100_000, 500}) {
      entries.put("k" + entries.size() + "k".repeat(length), "v".repeat(length));
    }
    entries.forEach((key, value) -> put(storage, INDEX, key, value));

    Map<String, String> read = new TreeMap<>();
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator iterator = snapshot.iterator(INDEX, START, null)) {
      for (; iterator.isValid(); iterator.next()) {
        String key = iterator.readKey((bytes, length) -> new String(bytes, 0, length, UTF_8));
        String value = iterator.readValue((bytes, length) -> new String(bytes, 0, length, UTF_8));
        assertThat(text(iterator.key())).isEqualTo(key);
        assertThat(text(iterator.value())).isEqualTo(value);
        read.put(key, value);
      }
    }
    assertThat(read).isEqualTo(entries);
  }

  @Test
  void iterator_noEntry_rejectsUse() {
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator iterator = snapshot.iterator(INDEX, START, null)) {
      assertThatThrownBy(iterator::next).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(iterator::key).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(iterator::value).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(() -> iterator.readKey(Arrays::copyOf))
          .isInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  void iterator_manyDeletes_showsWhatIsLeft() {
    int count = 20_000;
    try (StorageBatch batch = storage.newBatch()) {
      for (int i = 0; i < count; i++) {
        batch.put(REVISIONS, key(i), bytes("v"));
      }
      storage.commit(batch);
    }
    storage.flush();
    try (StorageBatch batch = storage.newBatch()) {
      for (int i = 0; i < count; i++) {
        if (i % 5_000 != 4_999) {
          batch.delete(REVISIONS, key(i));
        }
      }
      storage.commit(batch);
    }
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator iterator = snapshot.iterator(REVISIONS, key(0), key(15_000))) {
      for (int i = 4_999; i < 15_000; i += 5_000) {
        assertThat(iterator.key()).isEqualTo(key(i));
        iterator.next();
      }
      assertThat(iterator.isValid()).isFalse();
    }
  }

  @Test
  void put_emptyKeyAndValue_areValues() {
    put(storage, META, "", "nothing");
    put(storage, META, "a", "");
    assertThat(storage.get(META, START)).isEqualTo(bytes("nothing"));
    assertThat(storage.get(META, bytes("a"))).isEmpty();
    assertThat(entries(storage, META)).containsExactly("=nothing", "a=");
    delete(storage, META, "");
    assertThat(storage.get(META, START)).isNull();
  }

  @Test
  void put_largeValue_roundTrips() {
    byte[] value = new byte[2 << 20];
    new Random(1).nextBytes(value);
    try (StorageBatch batch = storage.newBatch()) {
      batch.put(REVISIONS, bytes("big"), value);
      storage.commit(batch);
    }
    assertThat(storage.get(REVISIONS, bytes("big"))).isEqualTo(value);
    storage.flush();
    assertThat(storage.get(REVISIONS, bytes("big"))).isEqualTo(value);
  }

  @Test
  void newRun_severalInOneTable_areVisibleAfterTheirCommits() {
    putLetters("m");
    try (SortedRun below = storage.newRun(INDEX);
        SortedRun above = storage.newRun(INDEX);
        SortedRun empty = storage.newRun(INDEX)) {
      for (String letter : List.of("a", "b", "c")) {
        above.put(bytes("z" + letter), bytes("1"));
        below.put(bytes(letter), bytes("1"));
        put(storage, REVISIONS, letter, "1");
      }
      below.commit();
      above.commit();
      below.put(bytes("d"), bytes("1"));
      below.commit();
      empty.commit();
    }
    delete(storage, INDEX, "a");
    put(storage, INDEX, "b", "2");
    storage.flush();
    assertThat(entries(storage, INDEX))
        .containsExactly("b=2", "c=1", "d=1", "m=m", "za=1", "zb=1", "zc=1");
    assertThat(entries(storage, REVISIONS)).containsExactly("a=1", "b=1", "c=1");
  }

  @Test
  void snapshot_laterCommits_isUnchanged() {
    putLetters("abc");
    try (StorageSnapshot before = storage.snapshot()) {
      delete(storage, INDEX, "a");
      put(storage, INDEX, "b", "new");
      put(storage, INDEX, "d", "d");
      storage.flush();
      assertThat(entries(before, INDEX)).containsExactly("a=a", "b=b", "c=c");
      assertThat(text(before.get(INDEX, bytes("b")))).isEqualTo("b");
      assertThat(before.get(INDEX, bytes("d"))).isNull();
      assertThat(entries(storage, INDEX)).containsExactly("b=new", "c=c", "d=d");
    }
  }

  @Test
  void snapshot_whileOthersCommit_seesOnlyWholeBatches() throws Exception {
    AtomicBoolean done = new AtomicBoolean();
    ExecutorService readers = Executors.newFixedThreadPool(2);
    try {
      Future<?> first = readers.submit(() -> checkTablesAgree(done));
      Future<?> second = readers.submit(() -> checkTablesAgree(done));
      for (int i = 0; i < 3_000; i++) {
        commitEverywhere(Integer.toString(i));
      }
      done.set(true);
      first.get();
      second.get();
    } finally {
      done.set(true);
      readers.shutdownNow();
    }
  }

  private void commitEverywhere(String value) {
    try (StorageBatch batch = storage.newBatch()) {
      for (Table table : Table.values()) {
        batch.put(table, bytes("x"), bytes(value));
      }
      storage.commit(batch);
    }
  }

  private void checkTablesAgree(AtomicBoolean done) {
    while (!done.get()) {
      try (StorageSnapshot snapshot = storage.snapshot()) {
        String expected = text(snapshot.get(META, bytes("x")));
        for (Table table : Table.values()) {
          assertThat(text(snapshot.get(table, bytes("x")))).isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void liveBytes_largeData_growsWithIt() {
    long empty = storage.sizeBytes();
    for (int i = 0; i < 40; i++) {
      put(storage, REVISIONS, "k" + i, "v".repeat(100_000));
    }
    assertThat(storage.sizeBytes() - empty).isBetween(3_000_000L, 8_000_000L);
  }

  @Test
  void close_twice_rejectsUseAfterwards() {
    StorageBatch batch = storage.newBatch();
    batch.close();
    assertThatThrownBy(() -> batch.put(META, START, START)).isInstanceOf(RuntimeException.class);
    StorageSnapshot snapshot = storage.snapshot();
    StorageIterator iterator = snapshot.iterator(META, START, null);
    iterator.close();
    assertThatThrownBy(iterator::isValid).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> iterator.seek(START)).isInstanceOf(IllegalStateException.class);
    batch.close();
    iterator.close();
    snapshot.close();
    snapshot.close();
    assertThatThrownBy(() -> snapshot.get(META, START)).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> snapshot.iterator(META, START, null))
        .isInstanceOf(IllegalStateException.class);
    storage.close();
    storage.close();
    assertThatThrownBy(() -> storage.get(META, START)).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(storage::snapshot).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(storage::newBatch).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(storage::flush).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(storage::sizeBytes).isInstanceOf(StoreClosedException.class);
  }

  private void putLetters(String letters) {
    for (String letter : letters.split("")) {
      put(storage, INDEX, letter, letter);
    }
  }

  /** The single-letter keys between two bounds, concatenated. */
  private String walk(String from, String to) {
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator iterator =
            snapshot.iterator(INDEX, bytes(from), to == null ? null : bytes(to))) {
      StringBuilder keys = new StringBuilder();
      rest(iterator).forEach(entry -> keys.append(entry.charAt(0)));
      return keys.toString();
    }
  }
}
