package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.Compare;
import io.replistore.core.InMemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Counts of a queue with space for ten items. */
class QueueCountTest {
  private static final long SIZE_MAX = 10;
  private static final Bytes ADDED = Bytes.utf8("added");

  private final ReplicatedStore store = InMemoryStore.create();

  @AfterEach
  void close() {
    store.close();
  }

  private KeyValue add(int times) {
    for (int i = 0; i < times; i++) {
      store.kv().put(ADDED, Bytes.empty());
    }
    return store.kv().range(KeyRange.single(ADDED)).keyValues().get(0);
  }

  private QueueCount count(long items, KeyValue added) {
    return new QueueCount(items, added.version(), added.createRevision());
  }

  @Test
  void advancedTo_countsTheAddsSince_upToHalfOfTheFreeSlots() {
    QueueCount count = count(4, add(2));

    assertThat(count.advancedTo(add(0), SIZE_MAX)).contains(count);
    assertThat(count.advancedTo(add(3), SIZE_MAX)).map(QueueCount::items).contains(7L);
    assertThat(count.advancedTo(add(1), SIZE_MAX)).isEmpty();
  }

  @Test
  void isLasting_queueIsFull_isFalse() {
    KeyValue added = add(1);

    assertThat(count(SIZE_MAX - 1, added).isLasting(SIZE_MAX)).isTrue();
    assertThat(count(SIZE_MAX, added).isLasting(SIZE_MAX)).isFalse();
  }

  @Test
  void freshGuard_fewAddsSoFar_outlastsTheDeletionOfTheKey() {
    QueueCount count = count(4, add(2));

    assertThat(count.freshGuard(ADDED, SIZE_MAX))
        .containsExactly(Compare.version(ADDED).isLessThan(8));
  }

  @Test
  void freshGuard_manyAddsSoFar_isTheLastingOne() {
    QueueCount count = count(4, add(7));

    assertThat(count.freshGuard(ADDED, SIZE_MAX)).isEqualTo(count.lastingGuard(ADDED, SIZE_MAX));
  }
}
