package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An empty store is at revision 1, so two puts reach revision 3. */
class TxnNotOlderThanTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ManualTicker ticker = new ManualTicker();
  @AutoClose private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));

  private static Op read(long notOlderThan) {
    return Op.range(KeyRange.all(), o -> o.notOlderThan(Revision.of(notOlderThan)));
  }

  static List<TxnRequest> requiringRevision3() {
    TxnRequest ifWritten = TxnRequest.when(Compare.exists("b"));
    return List.of(
        ifWritten.then(read(2), read(3), read(1), Op.get("a")),
        ifWritten.then(read(2)).orElse(read(3)),
        ifWritten.then(Op.nested(TxnRequest.when().orElse(read(3)))));
  }

  @ParameterizedTest
  @MethodSource("requiringRevision3")
  void readOnly_waitsForTheHighestRevisionBeforeItCompares_S5_17(TxnRequest request) {
    ReplicatedStore app = store.namespace("/app/");
    CompletableFuture<TxnResult> result =
        app.readOnly().async().txn(request, o -> o.serializable());
    app.kv().put("a", "1");
    assertThat(store.metrics().waitingReads()).isEqualTo(1);

    app.kv().put("b", "2");

    assertThat(result.join().succeeded()).isTrue();
    assertThat(result.join().revision()).isEqualTo(Revision.of(3));
  }

  @Test
  void readOnly_revisionNeverReached_timesOutLikeAGet_S5_17() {
    CompletableFuture<TxnResult> blocking =
        CompletableFuture.supplyAsync(
            () -> store.txn().then(read(3)).commit(o -> o.timeout(TIMEOUT)));
    await().until(() -> store.metrics().waitingReads() == 1);

    await()
        .until(() -> {
          ticker.advance(TIMEOUT);
          return blocking.isDone();
        });

    assertThatThrownBy(blocking::join)
        .cause()
        .isInstanceOfSatisfying(
            DeadlineExceededException.class, e -> assertThat(e.timeout()).isEqualTo(TIMEOUT));
  }

  @Test
  void writing_doesNotWait_S5_17() {
    TxnResult result = store.txn().then(Op.put("a", "1"), read(9)).commit();

    assertThat(result.revision()).isEqualTo(Revision.of(2));
  }
}
