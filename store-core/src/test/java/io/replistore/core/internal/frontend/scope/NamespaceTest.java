package io.replistore.core.internal.frontend.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.AttachedKeys;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a namespace returns, reports and rejects, case by case. */
class NamespaceTest {
  private static final LeaseId LEASE = LeaseId.of(7);
  private static final Bytes A = Bytes.utf8("a");

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(clock).limits(o.limits().toBuilder().keyBytesMax(10).build()));
  private final ReplicatedStore part = store.namespace("/p/");

  @BeforeEach
  void fill() {
    store.kv().put("/p/", "the prefix itself");
    store.kv().put("/p", "below");
    store.kv().put("/p0", "above");
  }

  @AfterEach
  void close() {
    assertThat(keys(store)).contains("/p/", "/p", "/p0");
    store.close();
  }

  private static List<String> keys(ReplicatedStore store) {
    return keys(store.kv().range(KeyRange.all()).keyValues());
  }

  private static List<String> keys(List<KeyValue> entries) {
    return entries.stream().map(KeyValue::keyUtf8).toList();
  }

  @Test
  void putAndDelete_changeOnlyThePrefixedKey() {
    part.kv().put("a", "1");
    assertThat(store.kv().get("/p/a").utf8()).isEqualTo("1");
    assertThat(part.kv().get("a").find().orElseThrow().key()).isEqualTo(A);
    assertThat(keys(part)).containsExactly("a");

    assertThat(part.kv().delete(KeyRange.atLeast(Bytes.of((byte) 0))).deleted()).isEqualTo(1);
    assertThat(keys(part)).isEmpty();
  }

  @Test
  void txn_nested_comparesAndRespondsInside() {
    part.kv().put("a", "1");
    TxnRequest inner =
        TxnRequest.when(Compare.value(KeyRange.all()).isEqualTo("1"))
            .then(Op.range(KeyRange.all()), Op.delete(KeyRange.prefix("a"), o -> o.withPrevious()));

    TxnResult result =
        part.txn()
            .when(Compare.version("/p/").isEqualTo(0), Compare.version("a").isEqualTo(1))
            .then(Op.nested(inner), Op.put("b", "2"))
            .commit();

    assertThat(result.succeeded()).isTrue();
    TxnResult nested = (TxnResult) result.results().get(0);
    assertThat(nested.succeeded()).as("nothing outside is compared").isTrue();
    assertThat(keys(nested.range(0).keyValues())).containsExactly("a");
    assertThat(nested.results().get(1).toString()).doesNotContain("/p/");
    assertThat(keys(part)).containsExactly("b");
  }

  @Test
  void emptyKey_isRejected_andIsNotThePrefix() {
    assertThrown(EmptyKeyException.class, () -> part.kv().put("", "v"));
    assertThrown(EmptyKeyException.class, () -> part.kv().touch(Bytes.empty(), o -> o));
    assertThrown(EmptyKeyException.class, () -> part.kv().get(""));
    assertThrown(EmptyKeyException.class, () -> part.kv().delete(""));
    assertThrown(EmptyKeyException.class, () -> part.async().kv().get(""));
    assertThrown(EmptyKeyException.class, () -> part.async().kv().put("", "v"));
    assertThrown(InvalidArgumentException.class, () -> store.namespace(""));
    assertThrown(InvalidArgumentException.class, () -> part.namespace(Bytes.empty()));
  }

  @Test
  void asyncPutOfText_appliesItsOptions() {
    part.async().kv().put("a", "1", o -> o.ttl(Duration.ofMinutes(1))).join();

    assertThat(part.kv().get("a").find().orElseThrow())
        .matches(entry -> entry.valueUtf8().equals("1") && !entry.lease().isNone());
  }

  @Test
  void missingKey_isReportedWithoutThePrefix() {
    assertReportsKey(() -> part.kv().touch(A, o -> o));
    assertReportsKey(() -> part.kv().put("a", "1", o -> o.keepLease()));
    assertReportsKey(() -> part.txn().then(Op.touch(A, o -> o)).commit());
    assertReportsKey(() -> join(part.async().kv().touch(A, o -> o)));
    assertReportsKey(() -> join(part.async().txn(TxnRequest.when().then(Op.touch(A, o -> o)))));
  }

  private static void assertReportsKey(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(KeyNotFoundException.class, e -> assertThat(e.key()).isEqualTo(A))
        .hasMessageNotContaining("/p/");
  }

  private static <T> T join(CompletableFuture<T> future) throws Throwable {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause();
    }
  }

  @Test
  void duplicateKey_isReportedWithoutThePrefix() {
    TxnRequest twice = TxnRequest.when().then(Op.put("a", "1"), Op.delete(KeyRange.all()));

    for (ThrowingCallable call :
        List.<ThrowingCallable>of(
            () -> part.txn().then(twice.success().toArray(Op[]::new)).commit(),
            () -> part.async().txn(twice))) {
      assertThatThrownBy(call)
          .isInstanceOfSatisfying(
              DuplicateKeyException.class, e -> assertThat(e.key()).isEqualTo(A));
    }
  }

  @Test
  void keySizeLimit_countsThePrefix() {
    part.kv().put("1234567", "v");

    assertThatThrownBy(() -> part.kv().put("12345678", "v"))
        .isInstanceOfSatisfying(
            LimitExceededException.class, e -> assertThat(e.actual()).isEqualTo(11));
  }

  @Test
  void storeWideOperations_areRejected() {
    Revision now = store.status().revision();

    assertRejected("compact", () -> part.kv().compact(now));
    assertRejected("compact", () -> join(part.async().kv().compact(now, o -> o)));
    assertRejected("hash", () -> part.maintenance().hash(now));
    assertRejected(
        "transferLeadership", () -> part.cluster().transferLeadership(part.cluster().self()));
    assertThat(store.status().compactRevision()).isEmpty();
  }

  private static void assertRejected(String operation, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            NotPermittedException.class,
            e -> {
              assertThat(e.operation()).isEqualTo(operation);
              assertThat(e.scope()).isEqualTo("namespace /p/");
            });
  }

  private boolean hasKeyIn(KeyRange range) {
    return AttachedKeys.of(part.async().leases()).hasKeyIn(LEASE, List.of(range)).join();
  }

  @Test
  void lease_withKeysOnBothSides_reportsThoseInside_andIsNotRevoked() {
    part.leases().grant(LEASE, Duration.ofSeconds(100));
    part.kv().put("a", "1", o -> o.lease(LEASE));
    store.kv().put("/p/", "the prefix itself", o -> o.lease(LEASE));
    store.kv().put("/p0", "above", o -> o.lease(LEASE));

    assertThat(part.leases().timeToLive(LEASE).keys()).containsExactly(A);
    assertThat(part.async().leases().timeToLive(LEASE).join().keys()).containsExactly(A);
    assertThat(hasKeyIn(KeyRange.single(A))).isTrue();
    assertThat(hasKeyIn(KeyRange.atLeast("b"))).isFalse();
    assertRejected("revoke", () -> part.leases().revoke(LEASE));
    assertRejected("revoke", () -> join(part.async().leases().revoke(LEASE)));
    assertThat(keys(part)).containsExactly("a");
    assertThat(part.leases().list().leases()).containsExactly(LEASE);
    assertThat(part.leases().keepAlive(LEASE).id()).isEqualTo(LEASE);

    store.kv().put("/p/", "the prefix itself");
    store.kv().put("/p0", "above");
    part.leases().revoke(LEASE);
    assertThat(keys(part)).isEmpty();
  }

  @Test
  void revoke_withinARange_reportsTheCallersRange() {
    part.leases().grant(LEASE, Duration.ofSeconds(100));
    part.kv().put("a", "1", o -> o.lease(LEASE));
    KeyRange other = KeyRange.prefix("b");

    for (ThrowingCallable call :
        List.<ThrowingCallable>of(
            () -> part.leases().revoke(LEASE, other),
            () -> join(part.async().leases().revoke(LEASE, other)))) {
      assertThatThrownBy(call)
          .isInstanceOfSatisfying(
              LeaseKeysOutsideException.class,
              e -> {
                assertThat(e.lease()).isEqualTo(LEASE);
                assertThat(e.within()).isEqualTo(other);
              });
    }
    part.leases().revoke(LEASE, KeyRange.single("a"));
    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void watch_all_receivesWhatIsInside_withoutThePrefix() {
    List<Event> events = new ArrayList<>();
    List<WatchSignal> others = new ArrayList<>();
    Watcher watcher =
        part.watch()
            .watch(
                KeyRange.all(),
                o -> o.from(Revision.ZERO).withPrevious(),
                signal -> {
                  events.addAll(signal.events());
                  others.addAll(signal.events().isEmpty() ? List.of(signal) : List.of());
                });

    part.kv().put("a", "1");
    store.txn().then(Op.put("/p0", "2"), Op.put("/p/a", "2"), Op.put("/o", "2")).commit();
    part.kv().delete("a");
    watcher.requestProgress();
    watcher.close();

    assertThat(watcher.range()).isEqualTo(KeyRange.all());
    assertThat(events).extracting(Event::key).containsExactly(A, A, A);
    assertThat(events.get(2).previousKeyValue().key()).isEqualTo(A);
    assertThat(others)
        .containsExactly(
            new WatchSignal.Progress(store.status().revision()), new WatchSignal.Closed(null));
  }

  @Test
  void snapshotAndWatch_bothShowWhatIsInside() {
    part.kv().put("a", "1");
    List<Bytes> received = new ArrayList<>();

    SnapshotAndWatch both =
        part.watch()
            .snapshotAndWatch(
                KeyRange.atLeast("a"),
                o -> o,
                signal -> signal.events().forEach(event -> received.add(event.key())));
    part.kv().put("b", "1");
    store.kv().put("/q", "1");

    assertThat(keys(both.snapshot().keyValues())).containsExactly("a");
    assertThat(both.snapshot().count()).isEqualTo(1);
    assertThat(received).containsExactly(Bytes.utf8("b"));
    assertThat(both.watcher().range()).isEqualTo(KeyRange.atLeast("a"));
    assertThrown(
        InvalidRangeException.class,
        () -> part.watch().watch(KeyRange.none(), o -> o, signal -> {}));
    assertThrown(NullPointerException.class, () -> part.watch().key("a", null));
  }

  @Test
  void nestedNamespace_isInsideItsParent() {
    part.namespace("q/").kv().put("a", "1");

    assertThat(keys(part)).containsExactly("q/a");
    assertThatThrownBy(() -> part.namespace("q/").kv().compact(Revision.of(1)))
        .hasMessageContaining("namespace /p/q/");
  }

  @Test
  void close_ofANamespace_leavesTheStoreOpen() {
    part.close();

    part.kv().put("a", "1");
    assertThat(keys(store)).contains("/p/a");
    assertThat(part.status()).isEqualTo(store.status());
    assertThat(part.metrics()).isEqualTo(store.metrics());
  }

  private static void assertThrown(Class<? extends Throwable> type, ThrowingCallable call) {
    assertThatThrownBy(call).isExactlyInstanceOf(type);
  }
}
