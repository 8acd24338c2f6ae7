package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StateDigestTest {
  private final OrderedStorage storage = new InMemoryStorage();
  private final ReplicatedStore store =
      LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker()));

  @AfterEach
  void close() {
    store.close();
  }

  private long hash(long revision, long compactRevision, boolean inSlices) {
    try (StateCopy copy = StateCopy.of(storage)) {
      StateDigest digest = new StateDigest(copy, revision, compactRevision);
      boolean isDone = false;
      while (!isDone) {
        isDone = digest.advance(() -> inSlices);
      }
      return digest.hash();
    }
  }

  private void write(Random random) {
    String key = "k" + random.nextInt(8);
    switch (random.nextInt(6)) {
      case 0 -> store.kv().delete(key);
      case 1 -> store.kv().put(key, "x".repeat(LatestCodec.INLINE_BYTES_MAX + random.nextInt(2)));
      default -> store.kv().put(key, "v" + random.nextInt());
    }
  }

  @Test
  void hash_laterWritesCompactionAndSlicing_doNotChangeIt() {
    Random random = new Random(1);
    long compacted = -1;
    for (int round = 0; round < 30; round++) {
      Map<Long, Long> expected = new HashMap<>();
      long next = store.status().revision().value();
      for (int i = 0; i < 15; i++) {
        write(random);
        long revision = store.status().revision().value();
        expected.put(revision, hash(revision, next, false));
      }
      if (next > compacted) {
        store.kv().compact(Revision.of(next));
        compacted = next;
      }
      expected.forEach((revision, hash) -> assertThat(hash(revision, next, true)).isEqualTo(hash));
      assertThat(expected.values()).doesNotHaveDuplicates();
    }
  }

  @Test
  void hash_entryChangedOrLostInAnyTable_differs() {
    long revision = store.kv().put("a", "1").revision().value();
    long compact = StoreMeta.EMPTY.compactRevision();
    long intact = hash(revision, compact, false);
    Bytes key = Bytes.utf8("a");
    for (Map.Entry<Table, byte[]> place :
        List.of(
            Map.entry(Table.REVISIONS, RevisionCodec.encode(revision, 0)),
            Map.entry(Table.INDEX, HistoryCodec.key(key, revision)),
            Map.entry(Table.INDEX, LatestCodec.key(key)))) {
      byte[] original = storage.get(place.getKey(), place.getValue());
      byte[] changed = original.clone();
      changed[changed.length - 1] ^= 1;
      for (byte[] damaged : new byte[][] {changed, null}) {
        replace(place, damaged);
        assertThat(hash(revision, compact, false)).isNotEqualTo(intact);
      }
      replace(place, original);
      assertThat(hash(revision, compact, false)).isEqualTo(intact);
    }
  }

  /** The value is what releases 0.4.0 and 0.5.0 compute. */
  @Test
  void hash_beforeAndAfterRemovalAndWithAnUnlistedRecord_isThatOfEarlierReleases() {
    long expected = 5743607282552197495L;
    byte[] first = RevisionCodec.encode(store.kv().put("k0", "old").revision().value(), 0);
    byte[] record = storage.get(Table.REVISIONS, first);
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      write(random);
    }
    assertThat(hash(80, 70, true)).isEqualTo(expected);

    store.kv().compact(Revision.of(70), o -> o.physically());
    assertThat(storage.get(Table.REVISIONS, first)).isNull();
    assertThat(hash(80, 70, true)).isEqualTo(expected);

    replace(Map.entry(Table.REVISIONS, first), record);
    assertThat(hash(80, 70, true)).isEqualTo(expected);
  }

  private void replace(Map.Entry<Table, byte[]> place, byte[] value) {
    try (StorageBatch batch = storage.newBatch()) {
      if (value == null) {
        batch.delete(place.getKey(), place.getValue());
      } else {
        batch.put(place.getKey(), place.getValue(), value);
      }
      storage.commit(batch);
    }
  }
}
