package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.CompactedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The history of a few keys is read from their versions, and matches a scan of all changes. */
class EventReaderKeyTest {
  private static final int KEYS = 5;

  private final StepCounter counter = new StepCounter();
  private final MvccStore store =
      new MvccStore(counter.counting(new InMemoryStorage()), new NoCommitListener(), 1);
  private long index;

  @AfterEach
  void close() {
    store.close();
  }

  private static Bytes key(int number) {
    return Bytes.utf8("k" + "\0".repeat(number));
  }

  private void put(MvccWriter writer, Bytes key, int valueBytes) {
    writer.put(key, Bytes.of(new byte[valueBytes]), LeaseId.of(index), writer.latest(key));
  }

  private void putAlone(Bytes key) {
    try (MvccWriter writer = store.newWriter()) {
      put(writer, key, 1);
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  /** Several revisions in one commit. Keys change at different rates and in different periods. */
  private void change(Random random) {
    try (MvccWriter writer = store.newWriter()) {
      for (int requests = 1 + random.nextInt(20); requests > 0; requests--) {
        int often = random.nextInt(KEYS);
        for (int i = 0; i < KEYS; i++) {
          IndexEntry latest = writer.latest(key(i));
          if (i != often && random.nextInt(1 << i) > 0) {
            continue;
          }
          if (latest != null && random.nextInt(3) == 0) {
            writer.delete(key(i), latest);
          } else {
            put(writer, key(i), random.nextInt(50) == 0 ? 600 << 10 : random.nextInt(2000));
          }
        }
        writer.endRequest();
      }
      writer.commit(++index, 1);
    }
  }

  private void compact(long revision) {
    try (MvccWriter writer = store.newWriter()) {
      writer.compact(revision);
      writer.commit(++index, 1);
    }
    new Compactor(store, Runnable::run).start();
  }

  @Test
  void ofARange_manyOlderVersions_areNotVisited() {
    for (int i = 0; i < 1_100; i++) {
      putAlone(key(0));
    }
    long from = store.revision();
    for (int i = 0; i < 2_000; i++) {
      putAlone(Bytes.utf8("other"));
    }
    long before = counter.steps();

    assertThat(read(selection(KeyRange.prefix("k"), 7), from, 1_000)).hasSize(1);
    assertThat(counter.steps() - before).isLessThan(1_100);
  }

  /** All events from revision {@code from} on, page by page. */
  private List<Event> read(EventSelection selection, long from, int eventsMax) {
    List<Event> events = new ArrayList<>();
    EventReader reader = new EventReader(store, selection);
    for (long next = from; next <= store.revision(); ) {
      EventReader.Page page = reader.read(next, eventsMax);
      assertThat(page.next()).isGreaterThan(next);
      for (Event event : page.events()) {
        assertThat(event.revision().value()).isBetween(next, page.next() - 1);
      }
      events.addAll(page.events());
      next = page.next();
    }
    return events;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void ofAKey_randomHistory_matchesAFullScan(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 12; round++) {
      for (int commits = random.nextInt(10); commits > 0; commits--) {
        change(random);
      }
      long oldest = Math.max(store.meta().compactRevision(), 0);
      if (store.revision() > oldest && random.nextInt(3) == 0) {
        oldest += 1 + random.nextInt((int) (store.revision() - oldest));
        compact(oldest);
        assertThatThrownBy(() -> read(selection(KeyRange.single(key(0)), 7), 0, 9))
            .isInstanceOf(CompactedException.class);
      }
      long from = oldest + random.nextInt((int) (store.revision() - oldest) + 2);
      for (int form = 1; form < 8; form++) {
        List<Event> all = read(selection(KeyRange.all(), form), from, 1000);
        for (int i = 0; i < KEYS; i++) {
          Bytes key = key(i);
          EventSelection ofKey = selection(KeyRange.single(key), form);
          assertThat(read(ofKey, from, 1 + random.nextInt(40)))
              .as("seed %s, key %s from %s, form %s", seed, i, from, form)
              .isEqualTo(all.stream().filter(event -> event.key().equals(key)).toList());
        }
      }
    }
  }

  private static EventSelection selection(KeyRange range, int form) {
    return new EventSelection(range, (form & 1) != 0, (form & 2) != 0, (form & 4) != 0);
  }

  @Test
  void ofAKey_rarelyChanged_doesNotScanOtherKeys() {
    putAlone(key(1));
    for (int i = 0; i < 20_000; i++) {
      putAlone(key(0));
    }
    putAlone(key(1));
    long before = counter.steps();

    EventReader.Page page =
        new EventReader(store, selection(KeyRange.single(key(1)), 7)).read(2, 512);
    assertThat(page.events()).hasSize(2);
    assertThat(page.next()).isEqualTo(store.revision() + 1);
    assertThat(counter.steps() - before).isLessThan(10);
  }

  /** As when thousands of clients reconnect at once, each watching a few keys. */
  @Test
  void ofARange_rarelyChanged_scansFewOtherKeys() {
    for (int i = 0; i < 10_000; i++) {
      try (MvccWriter writer = store.newWriter()) {
        put(writer, key(0), 1);
        for (int number = i % 500 == 0 ? KEYS - 1 : 0; number > 0; number--) {
          put(writer, key(number), 1);
        }
        writer.endRequest();
        writer.commit(++index, 1);
      }
    }
    KeyRange some = KeyRange.closedOpen(key(1), key(KEYS - 1));
    List<Event> all = read(selection(KeyRange.all(), 7), 2, 1000);
    long before = counter.steps();

    EventReader.Page page = new EventReader(store, selection(some, 7)).read(2, 512);
    assertThat(page.events())
        .isEqualTo(all.stream().filter(event -> some.contains(event.key())).toList())
        .hasSize(20 * (KEYS - 2));
    assertThat(page.next()).isEqualTo(store.revision() + 1);
    assertThat(counter.steps() - before).isLessThan(1_100);

    EventReader.Page first = new EventReader(store, selection(some, 7)).read(2, 10);
    assertThat(first.events()).hasSize(12).isEqualTo(page.events().subList(0, 12));
  }

  @Test
  void ofARange_amongLargeValuesOfOtherKeys_readsFewOfThem() {
    for (int i = 0; i < 100; i++) {
      try (MvccWriter writer = store.newWriter()) {
        put(writer, key(0), 256 << 10);
        writer.endRequest();
        writer.commit(++index, 1);
      }
    }
    putAlone(key(2));
    long before = counter.bytes();

    EventReader.Page page =
        new EventReader(store, selection(KeyRange.closedOpen(key(1), key(3)), 7)).read(2, 512);
    assertThat(page.events()).hasSize(1);
    assertThat(counter.bytes() - before).isLessThan(2 << 20);
  }
}
