package io.replistore.core.internal.frontend.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.AttachedKeys;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.Leases;
import io.replistore.api.view.LiveView;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Read-only access to a store, to a namespace, and a namespace of a read-only store. */
class ReadOnlyTest {
  private static final LeaseId LEASE = LeaseId.of(7);
  private static final Bytes A = Bytes.utf8("a");

  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private Revision before = Revision.ZERO;

  @BeforeEach
  void fill() {
    store.leases().grant(LEASE, Duration.ofSeconds(100));
    store.kv().put("a", "1", o -> o.lease(LEASE));
    before = store.kv().put("/p/a", "1", o -> o.lease(LEASE)).revision();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private ReplicatedStore view(String kind) {
    return switch (kind) {
      case "of the store" -> store.readOnly();
      case "of a namespace" -> store.namespace("/p/").readOnly();
      case "namespace of it" -> store.readOnly().namespace("/p/");
      default -> store.readOnly().readOnly();
    };
  }

  /** Every new operation must be classified here as allowed or rejected in a read-only store. */
  @Test
  void operations_areReadsOrRejected() {
    Set<String> reads =
        Set.of("get", "range", "stream", "timeToLive", "timeToLiveWithoutKeys", "list");
    Stream<String> operations =
        Stream.of(KeyValueStore.class, AsyncKeyValueStore.class, Leases.class, AsyncLeases.class)
            .flatMap(type -> Stream.of(type.getMethods()))
            .map(Method::getName);

    assertThat(operations.filter(name -> !reads.contains(name)))
        .containsOnly(
            "put", "touch", "delete", "deleteInSteps", "compact", "grant", "revoke", "keepAlive");
  }

  private static List<Op> changes() {
    return List.of(
        Op.put("a", "2"), Op.touch(A, o -> o), Op.delete("a"), Op.delete(KeyRange.none()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"of the store", "of a namespace", "namespace of it", "twice"})
  void writes_areRejectedAndNothingChanges(String kind) {
    ReplicatedStore view = view(kind);

    assertRejected("put", () -> view.kv().put("a", "2"));
    assertRejected("put", () -> view.kv().put("a", A));
    assertRejected("touch", () -> view.kv().touch(A, o -> o));
    assertRejected("delete", () -> view.kv().delete("a"));
    assertRejected("delete", () -> view.kv().delete(KeyRange.none()));
    assertRejected("delete", () -> view.kv().deleteInSteps(KeyRange.all()));
    assertRejected("compact", () -> view.kv().compact(before));
    assertRejected("grant", () -> view.leases().grant(Duration.ofSeconds(1)));
    assertRejected("grant", () -> view.leases().grant(LeaseId.of(8), Duration.ofSeconds(1)));
    assertRejected("revoke", () -> view.leases().revoke(LEASE));
    assertRejected("revoke", () -> view.leases().revoke(LEASE, KeyRange.all()));
    assertRejected("keepAlive", () -> view.leases().keepAlive(LEASE));
    assertRejected(
        "transferLeadership", () -> view.cluster().transferLeadership(view.cluster().self()));
    assertUnchanged();
  }

  private void assertUnchanged() {
    assertThat(store.status().revision()).isEqualTo(before);
    assertThat(store.status().compactRevision()).isEmpty();
    assertThat(store.leases().list().leases()).containsExactly(LEASE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"of the store", "of a namespace", "namespace of it", "twice"})
  void asyncWrites_failAndNothingChanges(String kind) {
    ReplicatedStore view = view(kind);

    assertFails("put", view.async().kv().put("a", "2"));
    assertFails("touch", view.async().kv().touch(A, o -> o));
    assertFails("delete", view.async().kv().delete("a"));
    assertFails("compact", view.async().kv().compact(before, o -> o));
    assertFails("grant", view.async().leases().grant(Duration.ofSeconds(1)));
    assertFails("grant", view.async().leases().grant(LeaseId.of(8), Duration.ofSeconds(1)));
    assertFails("revoke", view.async().leases().revoke(LEASE));
    assertFails("revoke", view.async().leases().revoke(LEASE, KeyRange.all()));
    assertFails("keepAlive", view.async().leases().keepAlive(LEASE));
    assertUnchanged();
  }

  @ParameterizedTest
  @ValueSource(strings = {"of the store", "of a namespace", "namespace of it", "twice"})
  void transactions_thatCouldWrite_areRejected(String kind) {
    ReplicatedStore view = view(kind);
    Compare holds = Compare.version("a").isEqualTo(1);

    for (Op change : changes()) {
      Op nested = Op.nested(TxnRequest.when(holds).then(Op.get("a")).orElse(change));
      for (Op op : List.of(change, nested, Op.nested(TxnRequest.when().then(nested)))) {
        // Even if the branch would not be taken.
        assertRejected("txn", () -> view.txn().then(Op.get("a"), op).commit());
        assertRejected("txn", () -> view.txn().when(holds).orElse(op).then(Op.get("a")).commit());
        assertFails("txn", view.async().txn(TxnRequest.when().then(op)));
        assertFails("txn", view.async().txn(TxnRequest.when(holds).orElse(op)));
      }
    }
    assertUnchanged();
  }

  @ParameterizedTest
  @ValueSource(strings = {"of the store", "of a namespace", "namespace of it", "twice"})
  void reads_work(String kind) {
    ReplicatedStore view = view(kind);
    TxnRequest reading = TxnRequest.when(Compare.version("a").isEqualTo(1)).then(Op.get("a"));

    assertThat(view.kv().get("a").utf8()).isEqualTo("1");
    assertThat(view.kv().range(KeyRange.prefix("a")).count()).isEqualTo(1);
    assertThat(view.kv().stream(KeyRange.prefix("a"))).hasSize(1);
    assertThat(view.txn().when(reading.compares().get(0)).then(Op.nested(reading)).commit())
        .matches(result -> result.succeeded());
    assertThat(view.async().txn(reading).join().range(0).count()).isEqualTo(1);
    assertThat(view.async().kv().get("a").join().utf8()).isEqualTo("1");
    assertThat(view.async().kv().range(KeyRange.prefix("a")).join().count()).isEqualTo(1);
    assertThat(view.leases().timeToLive(LEASE).keys()).contains(A);
    assertThat(view.async().leases().timeToLive(LEASE).join().keys()).contains(A);
    assertThat(
            AttachedKeys.of(view.async().leases())
                .hasKeyIn(LEASE, List.of(KeyRange.single(A)))
                .join())
        .isTrue();
    assertThat(view.leases().list().leases()).containsExactly(LEASE);
    assertThat(view.cluster().members()).isEqualTo(store.cluster().members());
    assertThat(view.status()).isEqualTo(store.status());
    assertThat(view.metrics()).isEqualTo(store.metrics());
    assertUnchanged();
  }

  @ParameterizedTest
  @ValueSource(strings = {"of the store", "of a namespace", "namespace of it", "twice"})
  void watchesAndViews_follow_andCloseDoesNothing(String kind) {
    ReplicatedStore view = view(kind);
    List<Bytes> received = new ArrayList<>();
    view.watch().key("a", signal -> signal.events().forEach(event -> received.add(event.key())));
    LiveView live = view.watch().view(KeyRange.single("a"));
    view.close();

    store.txn().then(Op.put("a", "2"), Op.put("/p/a", "2")).commit();

    assertThat(received).containsExactly(A);
    assertThat(live.get("a").orElseThrow().valueUtf8()).isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"of the store", "twice"})
  void hash_isARead(String kind) {
    assertThat(view(kind).maintenance().hash(before)).isEqualTo(store.maintenance().hash(before));
  }

  private static void assertRejected(String operation, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            NotPermittedException.class, e -> assertThat(e.operation()).isEqualTo(operation));
  }

  private static void assertFails(String operation, CompletableFuture<?> future) {
    assertThat(future).isCompletedExceptionally();
    StoreException failure =
        future
            .handle((none, e) -> (StoreException) (e instanceof StoreException ? e : e.getCause()))
            .join();
    assertRejected(
        operation,
        () -> {
          throw failure;
        });
  }
}
