package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.StoredList;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.Event.Previous;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Watch events for a delete whose previous values are too large to hold in memory at once. */
class LargeRevisionTest {
  /** 12 MB in total. */
  private static final int KEYS = 600;

  private static final int VALUE_BYTES = 20_000;

  private final List<WatchSignal> received = new ArrayList<>();
  private ReplicatedStore store;
  private Revision before;

  @BeforeEach
  void open() {
    store =
        LocalStore.open(
            new InMemoryStorage(), StoreLimits.DEFAULT, Optional.of(new ManualTicker()));
    for (int i = 0; i < KEYS; i++) {
      store.kv().put(Bytes.utf8(key(i)), value(i));
    }
    store.kv().put("n/other", "1");
    before = store.status().revision();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static String key(int number) {
    return "n/k%05d".formatted(number);
  }

  private static Bytes value(int number) {
    byte[] value = new byte[VALUE_BYTES];
    value[0] = (byte) number;
    return Bytes.of(value);
  }

  private void deleteAll() {
    store.kv().delete(KeyRange.prefix("n/k"));
  }

  private List<Event> onlyEvents() {
    assertThat(received).hasSize(1);
    return received.get(0).events();
  }

  @Test
  void withPrevious_deliversOneLazySignal() {
    store.watch().prefix("n/", o -> o.withPrevious(), received::add);
    deleteAll();

    List<Event> events = onlyEvents();
    assertThat(events).isInstanceOf(StoredList.class).hasSize(KEYS);
    int number = 0;
    for (Event event : events) {
      assertThat(event.key().utf8()).isEqualTo(key(number));
      assertThat(event.previousKeyValue()).isNotNull();
      assertThat(event.previousKeyValue().value()).isEqualTo(value(number++));
    }
    assertThat(events.get(7)).isEqualTo(events.subList(0, 8).get(7));
    assertThat(received.get(0).toString()).hasSizeLessThan(200);
    assertThat(((WatchSignal.Events) received.get(0)).revision()).isEqualTo(before.next());
  }

  @Test
  void withPrevious_filteredAndLater_deliversOneLazySignal() {
    deleteAll();
    store.kv().put("n/x", "2");
    store
        .watch()
        .watch(KeyRange.all(), o -> o.from(before).withPrevious().withoutPuts(), received::add);
    store
        .watch()
        .watch(KeyRange.all(), o -> o.from(before).withPrevious().withoutDeletes(), received::add);

    assertThat(received).hasSize(2);
    assertThat(received.get(0).events()).hasSize(KEYS);
    assertThat(received.get(1).events())
        .extracting(event -> event.key().utf8())
        .containsExactly("n/other", "n/x");
  }

  @Test
  void namespace_readsLazily() {
    store.namespace("n/").watch().watch(KeyRange.all(), o -> o.withPrevious(), received::add);
    deleteAll();

    assertThat(onlyEvents()).isInstanceOf(StoredList.class).hasSize(KEYS);
    assertThat(onlyEvents().get(1).key().utf8()).isEqualTo("k00001");
    assertThat(onlyEvents().get(KEYS - 1).previousKeyValue().value()).isEqualTo(value(KEYS - 1));
  }

  @Test
  void compactedWhileTheListenerReads_endsWithCompacted() {
    store
        .watch()
        .prefix(
            "n/",
            o -> o.withPrevious(),
            signal -> {
              received.add(signal);
              if (signal.events().size() == KEYS) {
                signal.events().get(0);
                Revision last = store.kv().put("m", "1").revision();
                store.kv().compact(last, o -> o.physically());
                signal.events().get(KEYS - 1);
              }
            });
    deleteAll();

    assertThat(received).hasSize(2);
    assertThat(received.get(1)).isEqualTo(new Compacted(before.next(), before.next().next()));
  }

  @Test
  void compactedBeforeTheWatch_reportsPreviousAsCompacted() {
    deleteAll();
    store.kv().compact(before.next());
    store.watch().watch(KeyRange.all(), o -> o.from(before.next()).withPrevious(), received::add);

    assertThat(onlyEvents()).hasSize(KEYS).allMatch(e -> e.previous() == Previous.COMPACTED);
  }
}
