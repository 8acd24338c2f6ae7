package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.HexFormat;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Batches that are written in parts: readers never see a part, and a crash leaves none behind. */
class LargeBatchTest {
  private static final int KEYS = 60;
  private static final int PART_BYTES = 500;
  private static final LeaseId LEASE = LeaseId.of(7);
  private static final LeaseCodec.Entry ENTRY = new LeaseCodec.Entry(1000, 0, 1);

  private final FailingStorage storage = new FailingStorage(new InMemoryStorage());
  private MvccStore store = open();
  private long index;

  private MvccStore open() {
    return new MvccStore(storage, new NoCommitListener(), 1 << 20, PART_BYTES);
  }

  private static Bytes key(int number) {
    return Bytes.utf8("k%03d".formatted(number));
  }

  private void change(Consumer<MvccWriter> changes) {
    try (MvccWriter writer = store.newWriter()) {
      changes.accept(writer);
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  /** Some keys have history, some a lease, and some a value too large for the index. */
  private void fill() {
    change(writer -> writer.atCommit(batch -> StoredLeases.put(batch, LEASE.value(), ENTRY)));
    for (int round = 0; round < 2; round++) {
      for (int i = round; i < KEYS; i += 1 + round) {
        Bytes key = key(i);
        Bytes value = Bytes.of(new byte[i % 5 == 0 ? 2000 : i]);
        LeaseId lease = i % 3 == 0 ? LEASE : LeaseId.NONE;
        change(writer -> writer.put(key, value, lease, writer.latest(key)));
      }
    }
    Bytes gone = key(4);
    change(writer -> writer.delete(KeyRange.single(gone)));
  }

  /** Two requests: one deletes, the other puts some of the keys again, and new ones. */
  private static void large(MvccWriter writer) {
    writer.atCommit(batch -> StoredLeases.delete(batch, LEASE.value(), ENTRY));
    writer.delete(KeyRange.closedOpen(key(2), key(KEYS - 5)));
    writer.endRequest();
    for (int i = 0; i < KEYS + 20; i += 4) {
      writer.put(
          key(i), Bytes.utf8("new"), i % 8 == 0 ? LEASE : LeaseId.NONE, writer.latest(key(i)));
    }
  }

  private TreeMap<String, String> content() {
    TreeMap<String, String> content = new TreeMap<>();
    try (StorageSnapshot snapshot = storage.snapshot()) {
      for (Table table : Table.values()) {
        try (StorageIterator entries = snapshot.iterator(table, new byte[0], null)) {
          for (; entries.isValid(); entries.next()) {
            content.put(
                table + " " + HexFormat.of().formatHex(entries.key()),
                HexFormat.of().formatHex(entries.value()));
          }
        }
      }
    }
    return content;
  }

  @Test
  void crashBetweenParts_leavesNothing_andTheBatchCanBeRepeated() {
    fill();
    TreeMap<String, String> before = content();
    long indexBefore = index;
    for (int parts = 0; parts < 10; parts++) {
      storage.failAfter(parts);
      assertThatThrownBy(() -> change(LargeBatchTest::large)).hasMessage("failed on purpose");
      index = indexBefore;
      storage.failAfter(Integer.MAX_VALUE);
      assertThat(content().equals(before)).isEqualTo(parts == 0);

      store = open();
      assertThat(content().equals(before)).as("%s parts", parts).isTrue();
    }
    change(LargeBatchTest::large);
    TreeMap<String, String> inParts = content();

    // The same batch, written in one part.
    LargeBatchTest whole = new LargeBatchTest();
    whole.store = new MvccStore(whole.storage, new NoCommitListener(), 1 << 20);
    whole.fill();
    whole.change(LargeBatchTest::large);
    assertThat(inParts.equals(whole.content())).isTrue();
  }

  @Test
  void read_betweenParts_seesNoneOfThem() {
    fill();
    int commits = storage.commits();
    long revision = store.revision();
    change(writer -> {
      large(writer);
      assertThat(storage.commits()).isGreaterThan(commits + 10);
      assertThat(store.revision()).isEqualTo(revision);
      assertThat(count()).isEqualTo(KEYS - 1);
    });
    assertThat(count()).isLessThan(KEYS / 2);
  }

  private long count() {
    return store.read(view -> {
      long count = 0;
      try (EntryCursor cursor = view.latest(KeyRange.all())) {
        for (; cursor.isValid(); cursor.next()) {
          count++;
        }
      }
      return count;
    });
  }
}
