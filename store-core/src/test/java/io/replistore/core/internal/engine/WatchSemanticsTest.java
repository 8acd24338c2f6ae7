package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.Lease;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The store-wide rules in section 7 of docs/reference/semantics.md. The hub's tests cover the rest.
 */
class WatchSemanticsTest {
  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));
  private final List<WatchSignal> signals = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  private static List<String> keys(WatchSignal signal) {
    return signal.events().stream().map(event -> event.type() + " " + event.key().utf8()).toList();
  }

  private Revision put(String key) {
    return store.kv().put(key, "v").revision();
  }

  @Test
  void watchers_withTheSameRangeAndListener_areIndependent() {
    WatchListener listener = signals::add;
    Watcher first = store.watch().prefix("a", listener);
    store.watch().prefix("a", listener);
    put("a");
    first.close();
    put("a");

    assertThat(signals).filteredOn(signal -> !signal.events().isEmpty()).hasSize(3);
    assertThat(signals).filteredOn(WatchSignal.Closed.class::isInstance).hasSize(1);
  }

  @Test
  void registration_sendsNoSignal_andMissesNothingAfterIt() {
    put("a");
    store.watch().prefix("a", signals::add);
    assertThat(signals).isEmpty();
    Revision next = put("a");

    assertThat(signals).hasSize(1);
    assertThat(((WatchSignal.Events) signals.get(0)).revision()).isEqualTo(next);
  }

  @Test
  void revisionZero_isAPastRevision() {
    put("a");
    store.watch().prefix("a", o -> o.from(Revision.ZERO), signals::add);
    assertThat(signals).hasSize(1);
  }

  @Test
  void event_whenItIsDelivered_canBeReadAtItsRevision() {
    List<Boolean> readable = new ArrayList<>();
    store
        .watch()
        .prefix(
            "a",
            signal -> {
              for (Event event : signal.events()) {
                readable.add(
                    store
                        .kv()
                        .get(event.key(), o -> o.serializable().atRevision(event.revision()))
                        .exists());
              }
            });
    put("a1");
    store.txn().then(Op.put("a1", "x"), Op.put("a2", "x")).commit();

    assertThat(readable).containsExactly(true, true, true);
  }

  @Test
  void lease_thatEnds_deletesItsKeysInOneRevisionInKeyOrder() {
    Lease first = store.leases().grant(Duration.ofSeconds(10));
    Lease second = store.leases().grant(Duration.ofSeconds(10));
    Lease revoked = store.leases().grant(Duration.ofSeconds(10));
    for (String key : List.of("b", "c", "a")) {
      store.kv().put(key, "v", o -> o.lease(first.id()));
    }
    store.kv().put("d", "v", o -> o.lease(second.id()));
    store.kv().put("f", "v", o -> o.lease(revoked.id()));
    store.kv().put("e", "v", o -> o.lease(revoked.id()));
    Revision before = store.status().revision();
    store.watch().watch(KeyRange.all(), o -> o, signals::add);

    store.leases().revoke(revoked.id());
    ticker.advance(Duration.ofSeconds(11));

    List<Event> events = signals.stream().flatMap(signal -> signal.events().stream()).toList();
    assertThat(events).extracting(Event::type).containsOnly(Event.Type.DELETE);
    assertThat(events.stream().filter(e -> e.revision().equals(before.next())))
        .extracting(e -> e.key().utf8())
        .containsExactly("e", "f");
    assertThat(events.stream().filter(e -> e.revision().equals(before.next().next())))
        .extracting(e -> e.key().utf8())
        .containsExactly("a", "b", "c");
    assertThat(events.stream().filter(e -> e.revision().equals(Revision.of(before.value() + 3))))
        .extracting(e -> e.key().utf8())
        .containsExactly("d");
    assertThat(events).hasSize(6);
  }

  @Test
  void watch_resumedFromEventsOrProgress_losesAndRepeatsNothing() {
    Watcher first = store.watch().prefix("a", signals::add);
    put("a1");
    first.close();
    put("a2");
    put("b");
    Revision afterEvents = ((WatchSignal.Events) signals.get(0)).resumeFrom();
    signals.clear();
    Watcher second = store.watch().prefix("a", o -> o.from(afterEvents), signals::add);
    second.requestProgress();
    second.close();
    assertThat(keys(signals.get(0))).containsExactly("PUT a2");
    Revision afterProgress = ((WatchSignal.Progress) signals.get(1)).resumeFrom();
    assertThat(afterProgress).isEqualTo(store.status().revision().next());

    put("a3");
    signals.clear();
    store.watch().prefix("a", o -> o.from(afterProgress), signals::add);
    assertThat(signals).hasSize(1);
    assertThat(keys(signals.get(0))).containsExactly("PUT a3");
  }

  @Test
  void watch_resumedAfterCompaction_reportsCompacted() {
    Watcher watcher = store.watch().prefix("a", signals::add);
    put("a1");
    watcher.close();
    Revision resume = ((WatchSignal.Events) signals.get(0)).resumeFrom();
    put("a2");
    store.kv().compact(put("a3"));
    signals.clear();
    store.watch().prefix("a", o -> o.from(resume), signals::add);

    assertThat(signals)
        .containsExactly(new WatchSignal.Compacted(resume, store.status().revision()));
  }
}
