package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Limits on nested transactions. */
class NestedTxnBoundsTest {
  private static final int DEEPEST = 256;

  private ReplicatedStore store = open(StoreLimits.DEFAULT);

  private static ReplicatedStore open(StoreLimits limits) {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()).limits(limits));
  }

  @AfterEach
  void close() {
    store.close();
  }

  /** A transaction of {@code depth} levels with {@code width} operations each, all the same. */
  private static TxnRequest tree(int depth, int width) {
    TxnRequest request = TxnRequest.when().then(Op.put("k", "v"));
    for (int i = 1; i < depth; i++) {
      Op[] ops = new Op[width];
      Arrays.fill(ops, Op.nested(request));
      request = TxnRequest.when().then(ops);
    }
    return request;
  }

  private void assertRejected(TxnRequest request, String limit, long actual, long maximum) {
    assertThatThrownBy(() -> store.async().txn(request, o -> o).join())
        .isInstanceOfSatisfying(
            LimitExceededException.class,
            e -> {
              assertThat(e.limit()).isEqualTo(limit);
              assertThat(e.actual()).isEqualTo(actual);
              assertThat(e.maximum()).isEqualTo(maximum);
            });
    assertThat(store.status().revision().value()).isEqualTo(1);
  }

  @Test
  void nested_countsTowardsTheBytesOfTheRequest() {
    TxnRequest request = TxnRequest.when().then(Op.nested(TxnRequest.when()));
    store.close();
    store = open(StoreLimits.builder().requestBytesMax(32).build());

    store.txn().then(Op.nested(request)).commit();
    assertRejected(
        TxnRequest.when().then(Op.nested(request), Op.nested(request)),
        "requestBytesMax",
        3 * 16,
        32);
  }

  @Test
  void nested_sharedByMany_isRejectedQuickly() {
    // About 10^20 operations, built from 40 objects.
    TxnRequest request = tree(40, 3);

    assertThatThrownBy(() -> store.async().txn(request, o -> o).join())
        .isInstanceOfSatisfying(
            LimitExceededException.class, e -> assertThat(e.limit()).isEqualTo("requestBytesMax"));
  }

  /** Two branches may touch the same keys, which are 27,000 here. */
  @Test
  void nested_branchesPutAndDeleteVeryManyKeys_isAccepted() {
    AtomicInteger number = new AtomicInteger();
    TxnRequest both =
        TxnRequest.when()
            .then(ops(3, () -> Op.put("k" + number.incrementAndGet(), "")))
            .orElse(ops(3, () -> Op.delete(KeyRange.prefix("k"))));

    TxnResult result =
        store.txn().when(Compare.version("k").isEqualTo(1)).then(Op.nested(both)).commit();

    assertThat(result.succeeded()).isFalse();
  }

  @Test
  void nested_deletesOfVeryManyKeys_deleteAll() {
    AtomicInteger number = new AtomicInteger();
    store.txn().then(ops(3, () -> Op.put("k" + number.incrementAndGet(), ""))).commit();

    store
        .txn()
        .then(
            ops(
                3,
                () ->
                    Op.delete(
                        KeyRange.single("k" + number.getAndDecrement()),
                        DeleteOptions::withPrevious)))
        .commit();

    assertThat(store.kv().range(KeyRange.all()).count()).isZero();
  }

  private static Op[] ops(int depth, Supplier<Op> leaf) {
    Supplier<Op> nested = () -> Op.nested(TxnRequest.when().then(ops(depth - 1, leaf)));
    return Stream.generate(depth == 1 ? leaf : nested).limit(30).toArray(Op[]::new);
  }

  @Test
  void nested_tooDeep_isRejected() {
    store.close();
    store = open(StoreLimits.builder().txnOpsMax(1_000_000).build());

    assertRejected(tree(DEEPEST + 1, 1), "txnDepthMax", DEEPEST + 1, DEEPEST);
    assertRejected(tree(100_000, 1), "txnDepthMax", DEEPEST + 1, DEEPEST);
    assertThat(store.async().txn(tree(DEEPEST, 1), o -> o).join().succeeded()).isTrue();
    assertThat(store.kv().get("k").exists()).isTrue();
  }
}
