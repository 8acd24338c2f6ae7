package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A watcher of a range pays for the range or for the store's changes, whichever is less. */
class ChangeSearchTest {
  private static final EventSelection OWN = selection(KeyRange.prefix("own/"), 3);

  private final StepCounter counter = new StepCounter();
  private final MvccStore store =
      new MvccStore(counter.counting(new InMemoryStorage()), new NoCommitListener(), 1);
  private long index;

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 1_100, 6_000})
  void resume_fewKeysAmongManyChanges_costsAMultipleOfItsKeys(int keys) {
    put("own/", 0, keys, 0);
    long from = store.revision() + 1;
    // A kilobyte counts like one more record, which keeps this test small.
    put("other/", 0, 20_000, keys > 2_000 ? 1 << 10 : 0);
    put("own/", 0, 1, 0);

    assertThat(cost(from, 1)).isLessThan(150 + 5L * keys / 2);
  }

  @Test
  void resume_manyPagesOfEvents_searchesOnce() {
    for (int i = 0; i < 1_000; i++) {
      put("own/", i, 1, 0);
      put("other/", 0, 40, 0);
    }

    assertThat(cost(2, 1_000)).isLessThan(4_000);
  }

  @Test
  void resume_manyKeysAndFewChanges_costsAMultipleOfTheChanges() {
    put("own/", 0, 20_000, 0);
    long from = store.revision() + 1;
    put("other/", 0, 500, 0);

    assertThat(cost(from, 0)).isLessThan(1_200);
  }

  @Test
  void resume_manyOfTheChangesAreEvents_doesNotSearch() {
    for (int i = 0; i < 100; i++) {
      put("own/", 20 * i, 20, 0);
      put("other/", 0, 100, 0);
    }

    assertThat(cost(2, 2_000)).isEqualTo(12_000);
  }

  @Test
  void resume_moreSearchesThanFitInMemory_forgetsTheOldestAndLosesNoEvent() {
    put("other/", 0, 10_000, 0);
    for (int i = 0; i < 3; i++) {
      put("own/", 0, 1_000, 0);
    }
    // Each holds 3,000 positions, and this store has 128 KiB for them.
    List<EventReader> readers =
        Stream.generate(() -> new EventReader(store, OWN)).limit(8).toList();
    readers.forEach(reader -> assertThat(reader.read(2, 1).next()).isEqualTo(4));
    List<Long> costs = new ArrayList<>();

    for (EventReader reader : List.of(readers.getLast(), readers.getFirst())) {
      long before = counter.steps();
      assertThat(reader.read(2, 3_000).events()).hasSize(3_000);
      costs.add(counter.steps() - before);
    }

    assertThat(costs.getFirst()).isLessThan(3_100);
    assertThat(costs.getLast()).as("has searched again").isGreaterThan(6_000);
  }

  @Test
  void resume_repairReplacesTheLaterHistory_deliversTheNewEvents() {
    List<String> shared = List.of("other/", "own/", "own/", "other/");
    shared.forEach(prefix -> put(prefix, 0, prefix.equals("own/") ? 1 : 500, 0));
    put("other/", 0, 1, 0);
    EventReader reader = new EventReader(store, OWN);
    long next = reader.read(2, 1).next();

    store.replaceStorage(new InMemoryStorage());
    shared.forEach(prefix -> put(prefix, 0, prefix.equals("own/") ? 1 : 500, 0));
    put("own/", 0, 1, 0);

    assertThat(reader.read(next, 16).events())
        .map(event -> event.revision().value())
        .containsExactly(4L, 6L);
  }

  /** The store changes and is compacted between the pages, and some pages are read again. */
  @ParameterizedTest
  @ValueSource(ints = {2, 16, 10_000})
  void read_randomHistory_matchesAFullScan(int foundMax) {
    long seed = Long.getLong("replistore.seed", 0) + foundMax;
    Random random = new Random(seed);
    for (int round = 0; round < 8; round++) {
      IntStream.range(0, 80).forEach(_ -> change(random));
      KeyRange range =
          random.nextBoolean()
              ? KeyRange.prefix(key(random).slice(0, 1))
              : KeyRange.atLeast(key(random)).before(Bytes.utf8("o"));
      int form = 1 + random.nextInt(3);
      EventReader reader = new EventReader(store, selection(range, form), foundMax);
      long oldest = Math.max(1, store.meta().compactRevision());
      long next = oldest + random.nextInt(20);
      while (next <= store.revision()) {
        EventReader.Page page = reader.read(next, 1 + random.nextInt(8));
        assertThat(page.events())
            .as("seed %s, %s from %s", seed, range, next)
            .isEqualTo(scan(selection(range, form), next, page.next()));
        next = random.nextInt(10) == 0 ? Math.max(oldest, next - 3) : page.next();
        if (random.nextInt(4) == 0) {
          change(random);
        }
        if (random.nextInt(20) == 0 && next > oldest && next <= store.revision()) {
          oldest = next;
          compact(oldest);
        }
      }
    }
  }

  /** A reader of all keys skips nothing, and so never searches. */
  private List<Event> scan(EventSelection selection, long from, long end) {
    EventReader all = new EventReader(store, selection(KeyRange.all(), 3));
    return LongStream.range(from, end)
        .mapToObj(revision -> all.read(revision, 1).events())
        .flatMap(List::stream)
        .filter(event -> selection.range().contains(event.key()))
        .filter(event -> event.type() == Event.Type.PUT ? selection.puts() : selection.deletes())
        .toList();
  }

  /** Short keys that are prefixes of each other, among large values that pay for the search. */
  private void change(Random random) {
    try (MvccWriter writer = store.newWriter()) {
      Stream<Bytes> keys =
          Stream.generate(
              () -> random.nextBoolean() ? key(random) : Bytes.utf8("o" + random.nextInt(9)));
      for (Bytes key : keys.limit(1 + random.nextInt(6)).distinct().toList()) {
        IndexEntry latest = writer.latest(key);
        if (latest != null && random.nextInt(3) == 0) {
          writer.delete(key, latest);
        } else {
          int bytes = key.startsWith(Bytes.utf8("o")) ? 20 << 10 : 1;
          writer.put(key, Bytes.of(new byte[bytes]), LeaseId.NONE, latest);
        }
      }
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  private static Bytes key(Random random) {
    byte[] key = new byte[1 + random.nextInt(3)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) random.nextInt(-1, 2);
    }
    return Bytes.of(key);
  }

  private void compact(long revision) {
    try (MvccWriter writer = store.newWriter()) {
      writer.compact(revision);
      writer.commit(++index, 1);
    }
    new Compactor(store, Runnable::run).start();
  }

  private void put(String prefix, int first, int keys, int valueBytes) {
    try (MvccWriter writer = store.newWriter()) {
      for (int i = first; i < first + keys; i++) {
        Bytes key = Bytes.utf8(prefix + i);
        writer.put(key, Bytes.of(new byte[valueBytes]), LeaseId.NONE, writer.latest(key));
      }
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  /** The steps and seeks that a watcher of {@link #OWN} takes to catch up. */
  private long cost(long from, int events) {
    long before = counter.steps() + counter.seeks();
    assertThat(read(OWN, from, 16)).hasSize(events);
    return counter.steps() + counter.seeks() - before;
  }

  private List<Event> read(EventSelection selection, long from, int eventsMax) {
    EventReader reader = new EventReader(store, selection);
    List<Event> events = new ArrayList<>();
    for (long next = from; next <= store.revision(); ) {
      EventReader.Page page = reader.read(next, eventsMax);
      events.addAll(page.events());
      next = page.next();
    }
    return events;
  }

  private static EventSelection selection(KeyRange range, int form) {
    return new EventSelection(range, (form & 1) != 0, (form & 2) != 0, false);
  }
}
