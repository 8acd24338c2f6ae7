package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which requests create a revision, and what each revision contains. */
class RevisionsTest {
  private static final Bytes LARGE = Bytes.of(new byte[5000]);

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));

  @AfterEach
  void close() {
    store.close();
  }

  private long revision() {
    return store.status().revision().value();
  }

  @Test
  void emptyStore_isAtRevisionOne_S1_1() {
    assertThat(revision()).isEqualTo(1);
    assertThat(store.status().compactRevision()).isEmpty();
    assertThat(store.kv().range(KeyRange.all(), o -> o.atRevision(Revision.of(1))).count())
        .isZero();
    assertThat(store.kv().get("a", o -> o.atRevision(Revision.ZERO)).exists()).isFalse();
  }

  @Test
  void put_evenOfTheSameValue_createsARevision_S1_5() {
    assertThat(store.kv().put("a", "1").revision()).isEqualTo(Revision.of(2));
    assertThat(store.kv().put("a", "1").revision()).isEqualTo(Revision.of(3));
    assertThat(store.kv().get("a").keyValue())
        .isEqualTo(
            new KeyValue(
                Bytes.utf8("a"), Bytes.utf8("1"), Revision.of(2), Revision.of(3), 2, LeaseId.NONE));
  }

  @Test
  void requestsThatChangeNothing_createNoRevision_S1_4() {
    store.kv().put("a", "1");
    LeaseId lease = store.leases().grant(Duration.ofSeconds(10)).id();
    store.leases().keepAlive(lease);
    store.leases().revoke(lease);
    store.kv().delete("b");
    store.txn().when(Compare.version("a").isEqualTo(9)).then(Op.put("a", "2")).commit();
    store.txn().then(Op.delete("b")).commit();
    store.kv().compact(Revision.of(2));

    assertThat(revision()).isEqualTo(2);
  }

  @Test
  void deleteOfARange_isOneRevisionInKeyOrder_S4_3() {
    store.kv().put("b", "1");
    store.kv().put("a", "1");
    List<Event> events = new ArrayList<>();
    store.watch().prefix("", signal -> events.addAll(signal.events()));

    assertThat(store.kv().delete(KeyRange.all()).revision()).isEqualTo(Revision.of(4));

    assertThat(events).extracting(e -> e.keyValue().keyUtf8()).containsExactly("a", "b");
    assertThat(events).extracting(Event::revision).containsOnly(Revision.of(4));
  }

  @Test
  void putAfterDelete_beginsANewGeneration_S1_13() {
    store.kv().put("a", "1");
    store.kv().put("a", "2");
    store.kv().delete("a");
    store.kv().put("a", "3");

    KeyValue now = store.kv().get("a").find().orElseThrow();
    KeyValue then = store.kv().get("a", o -> o.atRevision(Revision.of(3))).find().orElseThrow();

    assertThat(now.version()).isEqualTo(1);
    assertThat(now.createRevision()).isEqualTo(Revision.of(5));
    assertThat(then.version()).isEqualTo(2);
    assertThat(then.valueUtf8()).isEqualTo("2");
    assertThat(store.kv().get("a", o -> o.atRevision(Revision.of(4))).exists()).isFalse();
  }

  @Test
  void txn_seesItsOwnChangesAndIsOneRevision_S5_6_S5_7() {
    store.kv().put("a", "1");

    TxnResult done =
        store
            .txn()
            .then(
                Op.get("b"),
                Op.put("b", "2"),
                Op.range(KeyRange.all(), o -> o),
                Op.nested(TxnRequest.when(Compare.version("b").isEqualTo(0)).then(Op.get("b"))),
                Op.delete("a"),
                Op.range(KeyRange.all(), o -> o.atRevision(Revision.of(2))))
            .commit();

    assertThat(done.revision()).isEqualTo(Revision.of(3));
    assertThat(done.results())
        .extracting(result -> result.revision().value())
        .containsExactly(2L, 3L, 3L, 3L, 3L, 3L);
    assertThat(done.range(0).keyValues()).isEmpty();
    assertThat(done.range(2).keyValues()).extracting(KeyValue::keyUtf8).containsExactly("a", "b");
    assertThat(((TxnResult) done.results().get(3)).range(0).first()).isNotNull();
    assertThat(done.range(5).keyValues()).extracting(KeyValue::keyUtf8).containsExactly("a");
  }

  @Test
  void leaseExpiry_deletesItsKeysInOneRevision_asSoonAsTheTtlElapses_S8_5() {
    LeaseId lease = store.leases().grant(Duration.ofMillis(1234)).id();
    store.kv().put("b", "1", o -> o.lease(lease));
    store.kv().put("a", "1", o -> o.lease(lease));
    ticker.advance(Duration.ofMillis(1233));
    assertThat(store.kv().range(KeyRange.all()).count()).isEqualTo(2);

    ticker.advance(Duration.ofMillis(1));

    assertThat(store.kv().range(KeyRange.all()).count()).isZero();
    assertThat(revision()).isEqualTo(4);
    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void leaseWithMaximumTtl_countsDown() {
    LeaseId lease = store.leases().grant(Duration.ofHours(2_500_000)).id();
    ticker.advance(Duration.ofHours(1));

    assertThat(store.leases().timeToLive(lease).remaining()).isEqualTo(Duration.ofHours(2_499_999));
  }

  @Test
  void largeValue_isReadAtEveryRevisionAndFromTheCache() {
    store.kv().put(Bytes.utf8("a"), LARGE);
    store.kv().put("a", "small");
    store.kv().put(Bytes.utf8("a"), LARGE.concat(LARGE));

    assertThat(store.kv().get("a", o -> o.atRevision(Revision.of(2))).value()).isEqualTo(LARGE);
    assertThat(store.kv().get("a", o -> o.atRevision(Revision.of(3))).utf8()).isEqualTo("small");
    for (int i = 0; i < 2; i++) {
      assertThat(store.kv().get("a").value()).isEqualTo(LARGE.concat(LARGE));
      assertThat(store.kv().range(KeyRange.all()).keyValues().get(0).value())
          .isEqualTo(LARGE.concat(LARGE));
    }
  }

  private void putMany(int count) {
    for (int i = 0; i < count; i++) {
      store.kv().put(String.format(Locale.ROOT, "k%04d", i), "v" + i);
    }
  }

  @Test
  void stream_overManyPages_isPinnedToItsRevision() {
    putMany(1000);
    Iterator<KeyValue> entries = store.kv().stream(KeyRange.prefix("k"), o -> o).iterator();
    List<KeyValue> read = new ArrayList<>();
    read.add(entries.next());
    store.kv().delete(KeyRange.prefix("k09"));
    store.kv().put("k0500x", "new");

    entries.forEachRemaining(read::add);

    assertThat(read).hasSize(1000);
    assertThat(read)
        .extracting(KeyValue::valueUtf8)
        .isEqualTo(IntStream.range(0, 1000).mapToObj(i -> "v" + i).toList());
  }

  @Test
  void stream_limit_appliesAcrossPages() {
    putMany(600);

    assertThat(store.kv().stream(KeyRange.all(), o -> o.limit(300))).hasSize(300);
    assertThat(store.kv().stream(KeyRange.all(), o -> o.limit(256))).hasSize(256);
    assertThat(store.kv().stream(KeyRange.single("k0007"), o -> o.keysOnly()))
        .extracting(KeyValue::valueUtf8)
        .containsExactly("");
    assertThat(store.kv().stream(KeyRange.all(), o -> o.minModRevision(Revision.of(500))))
        .hasSize(102);
  }

  @Test
  void stream_compactedWhileReading_throwsFromItsOperation_S3_20() {
    putMany(600);
    Stream<KeyValue> stream = store.kv().stream(KeyRange.all(), o -> o);
    Iterator<KeyValue> entries = stream.iterator();
    entries.next();
    store.kv().put("k0599", "new");
    store.kv().compact(Revision.of(602));

    assertThatThrownBy(() -> entries.forEachRemaining(entry -> {}))
        .isInstanceOfSatisfying(
            CompactedException.class, e -> assertThat(e.requested()).isEqualTo(Revision.of(601)));
  }

  @Test
  void stream_ofLargeValues_holdsFewOfThemAtATime() {
    Bytes value = Bytes.of(new byte[1 << 20]);
    for (int i = 0; i < 20; i++) {
      store.kv().put(Bytes.utf8("k" + i), value);
    }

    assertThat(store.kv().stream(KeyRange.all(), o -> o).map(KeyValue::keyUtf8)).hasSize(20);
  }

  @Test
  void snapshotAndWatch_withChangesBeforeAndAfter_hasNoGap() {
    store.kv().put("a", "1");
    List<Event> events = new ArrayList<>();
    SnapshotAndWatch both =
        store
            .watch()
            .snapshotAndWatch(KeyRange.all(), o -> o, signal -> events.addAll(signal.events()));
    store.kv().put("b", "2");

    assertThat(both.snapshot().keyValues()).extracting(KeyValue::keyUtf8).containsExactly("a");
    assertThat(events).extracting(e -> e.keyValue().keyUtf8()).containsExactly("b");
    assertThat(events.get(0).revision()).isEqualTo(both.snapshot().revision().next());
  }

  @Test
  void snapshotAndWatch_withAConcurrentWriter_missesNothing() throws Exception {
    try (ReplicatedStore threaded = InMemoryStore.create()) {
      int puts = 3000;
      Thread writer =
          new Thread(() -> {
            for (int i = 0; i < puts; i++) {
              threaded.kv().put("k", Integer.toString(i));
            }
          });
      writer.start();
      List<List<Event>> received = new ArrayList<>();
      List<SnapshotAndWatch> all = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        List<Event> events = Collections.synchronizedList(new ArrayList<>());
        received.add(events);
        all.add(
            threaded
                .watch()
                .snapshotAndWatch(
                    KeyRange.single("k"), o -> o, signal -> events.addAll(signal.events())));
      }
      writer.join();
      for (int i = 0; i < all.size(); i++) {
        List<Event> events = received.get(i);
        long from = all.get(i).snapshot().revision().value();
        int missing = (int) (puts + 1 - from);
        await().until(() -> events.size() == missing);
        for (int j = 0; j < missing; j++) {
          assertThat(events.get(j).revision().value()).isEqualTo(from + 1 + j);
        }
      }
    }
  }
}
