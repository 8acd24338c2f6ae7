package io.replistore.core.testing;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lost writes and responses, and interrupts. */
@Timeout(60)
class LostWritesTest {
  private static final KeyRange ORDERS = KeyRange.prefix("/orders/");

  private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();

  @AfterEach
  void close() {
    Thread.interrupted();
    test.close();
  }

  static Stream<Named<Consumer<ReplicatedStore>>> writes() {
    return Stream.of(
        Named.of("put", s -> s.kv().put("/orders/7", "paid")),
        Named.of("put with a TTL", s -> s.kv().put("/orders/7", "paid", o -> o.ttl(ofDays(1)))),
        Named.of("delete of a wider range", s -> s.kv().delete(KeyRange.all())),
        Named.of("txn", s -> s.txn().then(Op.put("/other", ""), Op.delete("/orders/7")).commit()),
        Named.of(
            "nested txn",
            s ->
                s.txn()
                    .then(Op.nested(TxnRequest.when().then(Op.put("/orders/7", "paid"))))
                    .commit()),
        Named.of("namespace", s -> s.namespace(Bytes.utf8("/orders/")).kv().put("7", "paid")),
        Named.of(
            "typed key",
            s ->
                s.coordination().keySpace("/orders/", Codec.utf8(), Codec.utf8()).put("7", "paid")),
        Named.of("async", s -> BlockingWaits.result(s.async().kv().put("/orders/7", "paid"))));
  }

  @ParameterizedTest
  @MethodSource("writes")
  void loseNextWrite_failsOneWriteWithoutApplyingIt(Consumer<ReplicatedStore> write) {
    store.kv().put("/orders/7", "open");
    test.loseNextWrite(ORDERS);

    assertThatThrownBy(() -> write.accept(store)).isInstanceOf(IndeterminateException.class);
    assertThat(store.kv().get("/orders/7").utf8()).isEqualTo("open");

    write.accept(store);
    assertThat(store.kv().get("/orders/7").value()).isNotEqualTo(Bytes.utf8("open"));
  }

  @ParameterizedTest
  @MethodSource("writes")
  void loseNextResponse_failsOneWriteThatIsApplied(Consumer<ReplicatedStore> write) {
    store.kv().put("/orders/7", "open");
    test.loseNextResponse(ORDERS);

    assertThatThrownBy(() -> write.accept(test.instance("b").store()))
        .isInstanceOf(IndeterminateException.class);

    assertThat(store.kv().get("/orders/7").value()).isNotEqualTo(Bytes.utf8("open"));
  }

  @Test
  void faults_areTakenInOrderByMatchingWritesOnly() {
    test.loseNextWrite(ORDERS);
    test.loseNextResponse(ORDERS);
    store.kv().put("/ordered", "");
    store.txn().then(Op.get("/orders/7")).commit();
    test.loseQuorum();
    assertThatThrownBy(() -> store.kv().put("/orders/0", "")).isInstanceOf(NoLeaderException.class);
    test.regainQuorum();

    for (String key : List.of("/orders/1", "/orders/2")) {
      assertThatThrownBy(() -> store.kv().put(key, "")).isInstanceOf(IndeterminateException.class);
    }

    assertThat(store.kv().range(ORDERS).keyValues())
        .extracting(entry -> entry.key().utf8())
        .containsExactly("/orders/2");
  }

  @Test
  void recipes_leaveTheFaultToTheApplication() {
    store.kv().put("/config/rate", "1");
    test.loseNextWrite(KeyRange.all());

    RecipeCalls.all().forEach(call -> call.getPayload().accept(store));
    store.coordination().config("/config/", values -> "read");
    store.coordination().schedule("job", Schedule.every(ofSeconds(10)), run -> {});
    test.clock().advance(ofSeconds(600));

    assertThatThrownBy(() -> store.kv().put("/a", "")).isInstanceOf(IndeterminateException.class);
  }

  @Test
  void loseNextWrite_emptyRange_isRejected() {
    assertThatThrownBy(() -> test.loseNextWrite(KeyRange.none()))
        .isInstanceOf(InvalidRangeException.class);
  }

  @Test
  void interruptedThread_withoutALeader_failsForTheInterrupt() {
    test.loseQuorum();
    Thread.currentThread().interrupt();

    assertThatThrownBy(store.coordination().lock("l")::tryLock)
        .isExactlyInstanceOf(UnavailableException.class);
  }

  @Test
  void interruptedThread_writesWithAnUnknownOutcome_andReadsOnlyLocally() {
    List<Boolean> listenerSawInterrupt = new ArrayList<>();
    store
        .watch()
        .watch(ORDERS, signal -> listenerSawInterrupt.add(Thread.currentThread().isInterrupted()));
    LeaseId lease = store.leases().grant(ofSeconds(10)).id();
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> store.kv().put("/orders/7", "paid"))
        .isInstanceOf(IndeterminateException.class);
    assertThatThrownBy(() -> store.kv().get("/orders/7"))
        .isExactlyInstanceOf(UnavailableException.class);
    assertThatThrownBy(() -> store.leases().keepAlive(lease))
        .isExactlyInstanceOf(UnavailableException.class);
    assertThatThrownBy(() -> store.leases().timeToLive(lease))
        .isExactlyInstanceOf(UnavailableException.class);

    assertThat(store.kv().get("/orders/7", o -> o.serializable()).exists()).isTrue();
    assertThat(listenerSawInterrupt).containsExactly(false);
    assertThat(Thread.interrupted()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("io.replistore.core.testing.RecipeCalls#all")
  void interruptedThread_failsEachBlockingCallOfARecipe(Consumer<ReplicatedStore> call) {
    assertThat(store.coordination().lock("opens the session").tryLock()).isPresent();
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> call.accept(store))
        .isInstanceOfAny(UnavailableException.class, IndeterminateException.class);

    assertThat(Thread.interrupted()).isTrue();
  }
}
