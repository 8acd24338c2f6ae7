package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Ten entries of 2 KiB with a limit of 16 KiB: a request that would return all of them is rejected
 * before it reads them or changes anything.
 */
abstract class ResponseLimitContract {
  private static final int LIMIT = 16 * 1024;
  private static final int VALUE_BYTES = 2048;
  private static final int ENTRY_BYTES = 128 + 2 + VALUE_BYTES;
  private static final int FITTING = LIMIT / ENTRY_BYTES;
  private static final Op ALL = Op.range(KeyRange.all());

  private ReplicatedStore store;

  abstract OrderedStorage newStorage();

  @BeforeEach
  void open() {
    store =
        LocalStore.open(
            newStorage(),
            StoreLimits.builder().responseBytesMax(LIMIT).pageBytesMax(5000).build(),
            Optional.of(new ManualTicker()));
    for (int i = 0; i < 10; i++) {
      store.kv().put(key(i), value());
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static Bytes key(int i) {
    return Bytes.utf8("k" + i);
  }

  private static Bytes value() {
    return Bytes.of(new byte[VALUE_BYTES]);
  }

  private void assertRejected(ThrowingCallable request) {
    Revision before = store.status().revision();
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            ResponseTooLargeException.class,
            e -> {
              assertThat(e.maximumBytes()).isEqualTo(LIMIT);
              // The scan stops at the first entry over the limit.
              assertThat(e.atLeastBytes()).isBetween(LIMIT + 1L, LIMIT + ENTRY_BYTES + 1L);
            });
    assertThat(store.status().revision()).isEqualTo(before);
    assertThat(count()).isEqualTo(10);
  }

  private long count() {
    return store.kv().range(KeyRange.all(), RangeOptions::countOnly).count();
  }

  private void assertRangeRejected(UnaryOperator<RangeOptions> options) {
    assertRejected(() -> store.kv().range(KeyRange.all(), options));
    // The same applies within a transaction that writes.
    assertRejected(
        () -> store.txn().then(Op.put("x", "y"), Op.range(KeyRange.all(), options)).commit());
  }

  private void assertRangeSucceeds(int entries, UnaryOperator<RangeOptions> options) {
    assertThat(store.kv().range(KeyRange.all(), options).keyValues()).hasSize(entries);
    store.txn().then(Op.delete("x"), Op.range(KeyRange.all(), options)).commit();
  }

  @Test
  void range_tooLarge_isRejected() {
    Revision all = store.status().revision();
    store.kv().put("k0", "small");
    store.kv().put(key(0), value());
    assertRangeRejected(o -> o);
    assertRangeRejected(o -> o.atRevision(all));
    assertRangeRejected(o -> o.limit(FITTING + 1));
    assertRangeRejected(o -> o.minCreateRevision(Revision.of(11 - FITTING)));
  }

  @Test
  void range_sorted_countsOnlyTheEntriesWithinItsLimit() {
    for (Sort.Target target : Sort.Target.values()) {
      assertRangeSucceeds(FITTING, o -> o.limit(FITTING).sort(Sort.descending(target)));
      assertRangeRejected(o -> o.limit(FITTING + 1).sort(Sort.descending(target)));
    }
    assertRangeRejected(o -> o.keysOnly().sort(Sort.ascending(Sort.Target.VALUE)));
    assertRangeSucceeds(10, o -> o.keysOnly().sort(Sort.descending(Sort.Target.KEY)));
  }

  @Test
  void range_withinTheLimit_succeeds() {
    assertRangeSucceeds(FITTING, o -> o.limit(FITTING));
    assertRangeSucceeds(10, RangeOptions::keysOnly);
    assertRangeSucceeds(0, RangeOptions::countOnly);
    assertRangeSucceeds(FITTING, o -> o.minCreateRevision(Revision.of(12 - FITTING)));
  }

  @Test
  void oneEntry_howeverLarge_isReturned() {
    Bytes large = Bytes.of(new byte[2 * LIMIT]);
    store.kv().put(Bytes.utf8("large"), large);
    KeyRange range = KeyRange.prefix("large");

    assertThat(store.kv().get("large").exists()).isTrue();
    assertThat(store.kv().range(range).keyValues()).hasSize(1);
    assertThat(store.kv().put("large", "", o -> o.withPrevious()).previous()).isNotNull();
    store.kv().put(Bytes.utf8("large"), large);
    assertThat(store.txn().then(Op.put("x", "y"), Op.get("large")).commit().results()).hasSize(2);
    assertThat(store.kv().delete(range, DeleteOptions::withPrevious).previous()).hasSize(1);
  }

  @Test
  void txn_manyRanges_areAddedUp() {
    Op half = Op.range(KeyRange.all(), o -> o.limit(5));
    store.txn().then(half).commit();
    assertRejected(() -> store.txn().then(half, half).commit());
    assertRejected(() -> store.txn().then(half, Op.put("x", "y"), half).commit());
    assertRejected(() ->
        store.txn().then(Op.put("x", "y"), Op.nested(TxnRequest.when().then(half, half))).commit());
  }

  @Test
  void txn_manySingleKeys_areAddedUp() {
    List<Op> gets = new ArrayList<>(List.of(Op.put("x", "y")));
    for (int i = 0; i < 10; i++) {
      gets.add(Op.get(key(i)));
    }
    assertRejected(() -> store.txn().then(gets.toArray(Op[]::new)).commit());
  }

  @Test
  void txn_branchNotTaken_doesNotCount() {
    store.txn().when(Compare.version("none").isEqualTo(0)).then(Op.get("k1")).orElse(ALL).commit();
    assertThat(
            store
                .txn()
                .when(Compare.version("none").isEqualTo(0))
                .then(Op.delete("none"))
                .orElse(Op.put("x", "y"), ALL)
                .commit()
                .succeeded())
        .isTrue();
  }

  @Test
  void txn_readsItsOwnPuts_countsThem() {
    store.kv().delete(KeyRange.all());
    List<Op> ops = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      ops.add(Op.put(key(i), value()));
    }
    for (int i = 0; i < 3; i++) {
      ops.add(ALL);
    }
    assertThatThrownBy(() -> store.txn().then(ops.toArray(Op[]::new)).commit())
        .isInstanceOf(ResponseTooLargeException.class);
    assertThat(count()).isZero();
    assertThat(store.txn().then(ops.subList(0, 5).toArray(Op[]::new)).commit().succeeded())
        .isTrue();
  }

  @Test
  void txn_readsPastKeysItDeleted_countsWhatItReturns() {
    putSmallOnesBefore();
    Op deletes = Op.delete(KeyRange.prefix("a"));
    assertTxnRejected(deletes, Op.range(KeyRange.all(), o -> o.limit(FITTING + 1)));
    assertTxnSucceeds(FITTING, deletes, Op.range(KeyRange.all(), o -> o.limit(FITTING)));
  }

  @Test
  void txn_readsPastKeysItPut_countsWhatItReturns() {
    putSmallOnesBefore();
    Revision before = store.status().revision();
    List<Op> ops = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      ops.add(Op.put("a" + i, "new"));
    }
    ops.add(Op.range(KeyRange.all(), o -> o.limit(FITTING + 1).maxModRevision(before)));
    assertTxnRejected(ops.toArray(Op[]::new));
  }

  @Test
  void txn_readsWhatItReplaced_doesNotCountTheOldValues() {
    List<Op> ops = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      ops.add(Op.put(key(i), Bytes.empty()));
    }
    ops.add(ALL);
    assertTxnSucceeds(10, ops.toArray(Op[]::new));
    store.kv().put(key(0), value());
    assertTxnSucceeds(0, Op.delete(KeyRange.all()), ALL, ALL, ALL);
  }

  private void putSmallOnesBefore() {
    for (int i = 0; i < 10; i++) {
      store.kv().put("a" + i, "");
    }
  }

  private void assertTxnRejected(Op... ops) {
    Revision before = store.status().revision();
    assertThatThrownBy(() -> store.txn().then(ops).commit())
        .isInstanceOf(ResponseTooLargeException.class);
    assertThat(store.status().revision()).isEqualTo(before);
  }

  /** The last operation reads {@code entries}. */
  private void assertTxnSucceeds(int entries, Op... ops) {
    List<OpResult> results = store.txn().then(ops).commit().results();
    assertThat(results.get(results.size() - 1))
        .isInstanceOfSatisfying(
            RangeResult.class, range -> assertThat(range.keyValues()).hasSize(entries));
  }

  @Test
  void txn_previousAndKeptValues_count() {
    List<Op> previous = new ArrayList<>();
    List<Op> touches = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      previous.add(Op.put(key(i), Bytes.empty(), o -> o.withPrevious()));
      touches.add(Op.touch(key(i), o -> o));
    }
    assertRejected(() -> store.txn().then(previous.toArray(Op[]::new)).commit());
    assertRejected(() -> store.txn().then(touches.toArray(Op[]::new)).commit());
    assertRejected(
        () -> store.txn().then(Op.delete(KeyRange.all(), DeleteOptions::withPrevious)).commit());
  }

  @Test
  void delete_previousEntriesTooLarge_isRejectedOnlyIfRequested() {
    assertRejected(() -> store.kv().delete(KeyRange.all(), DeleteOptions::withPrevious));
    assertThat(store.kv().delete(KeyRange.all()).deleted()).isEqualTo(10);
  }

  @Test
  void stream_anySize_succeeds() {
    assertThat(store.kv().stream(KeyRange.all()).map(KeyValue::key))
        .hasSize(10)
        .first()
        .isEqualTo(key(0));
    assertThat(store.kv().stream(KeyRange.all(), o -> o.minCreateRevision(Revision.of(9))))
        .hasSize(3);
  }
}
