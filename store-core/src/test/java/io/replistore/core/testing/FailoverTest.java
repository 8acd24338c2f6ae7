package io.replistore.core.testing;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreClosedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class FailoverTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();

  private Duration now() {
    return Duration.ofNanos(test.clock().nanos());
  }

  @Test
  void blockingCalls_waitUntilTheirTimeoutOrTheNextLeader() {
    test.failover(ofSeconds(12));
    assertThat(store.cluster().localHealth().state()).isEqualTo("FAILOVER");

    assertThatThrownBy(() -> store.kv().put("/a", "")).isInstanceOf(NoLeaderException.class);
    assertThat(now()).isEqualTo(ofSeconds(5));
    assertThat(store.cluster().localHealth().state()).isEqualTo("NO_QUORUM");
    assertThatThrownBy(() -> store.kv().get("/a")).isInstanceOf(NoLeaderException.class);
    assertThat(store.kv().get("/a", o -> o.serializable()).exists()).isFalse();
    assertThat(now()).isEqualTo(ofSeconds(10));

    assertThat(store.kv().get("/a").exists()).isFalse();
    assertThat(now()).isEqualTo(ofSeconds(12));
  }

  @Test
  void asynchronousWrites_waitForTheClock_andKeepTheirOrder() {
    test.failover(ofSeconds(8));
    var first = store.async().kv().put("/a", Bytes.utf8("1"), o -> o.timeout(ofSeconds(30)));
    var second = store.async().kv().put("/a", Bytes.utf8("2"), o -> o.timeout(ofSeconds(9)));
    var hasty = store.async().kv().put("/a", "3");

    test.clock().advance(ofSeconds(7));
    assertThat(first).isNotDone();
    assertThat(hasty).isCompletedExceptionally();

    test.clock().advance(ofSeconds(1));
    assertThat(second).isCompleted();
    assertThat(store.kv().get("/a").utf8()).isEqualTo("2");
  }

  @Test
  void anotherThread_waitsWithoutAdvancingTheClock() {
    test.failover(ofSeconds(3));
    CompletableFuture<Object> written = new CompletableFuture<>();
    Thread writer = Thread.ofPlatform().start(() -> written.complete(store.kv().put("/a", "")));
    await().until(() -> writer.getState() == Thread.State.WAITING);
    assertThat(now()).isZero();

    test.clock().advance(ofSeconds(3));

    assertThat(written.join()).isNotNull();
  }

  @ParameterizedTest
  @MethodSource("io.replistore.core.testing.RecipeCalls#all")
  void blockingCallOfARecipe_survivesAShortFailover(Consumer<ReplicatedStore> call) {
    test.failover(ofSeconds(1));
    call.accept(store);
    assertThat(now()).isEqualTo(ofSeconds(1));
  }

  @ParameterizedTest
  @MethodSource("io.replistore.core.testing.RecipeCalls#all")
  void blockingCallOfARecipe_failsInALongFailover(Consumer<ReplicatedStore> call) {
    test.failover(ofSeconds(60));
    assertThatThrownBy(() -> call.accept(store)).isInstanceOf(NoLeaderException.class);
  }

  @Test
  void lock_outlastsAShortFailover_butNotItsTtl() {
    HeldLock lock = store.coordination().lock("l").tryLock().orElseThrow();
    test.failover(ofSeconds(6));
    test.clock().advance(ofSeconds(60));
    assertThat(lock.isHeld()).isTrue();

    test.failover(ofSeconds(20));
    test.clock().advance(ofSeconds(60));
    assertThat(lock.isHeld()).isFalse();
  }

  @Test
  void job_doesNotBlockTheClock() {
    var _ =
        store
            .coordination()
            .schedule("j", Schedule.every(ofSeconds(1)), _ -> store.kv().put("/a", "ran"));
    test.clock().advance(ofSeconds(1));
    store.kv().delete("/a");

    test.failover(ofSeconds(3));
    test.clock().advance(ofSeconds(10));

    assertThat(store.kv().get("/a").utf8()).isEqualTo("ran");
  }

  @ParameterizedTest
  @MethodSource("io.replistore.core.testing.RecipeCalls#all")
  void callInsideAdvance_doesNotWaitForTheRequestOfTheTest(Consumer<ReplicatedStore> call) {
    CompletableFuture<Void> expired = new CompletableFuture<>();
    CompletableFuture<Void> inside = expired.thenRun(() -> call.accept(store));
    Session session = store.coordination().openSession(o -> o.ttl(ofSeconds(3)));
    session.lock("own").tryLock().orElseThrow().onLost(_ -> expired.complete(null));
    test.failover(ofSeconds(4));

    call.accept(store);

    assertThat(inside.exceptionNow()).isInstanceOf(NoLeaderException.class);
  }

  @Test
  void closeOfALeaderWorker_advancesTheClockForItsRelease() {
    CompletableFuture<Void> leading = new CompletableFuture<>();
    var leader =
        store
            .coordination()
            .election("e")
            .worker(
                _ -> {
                  leading.complete(null);
                  new CompletableFuture<Void>().get();
                },
                o -> o.handOverTimeout(Duration.ofHours(1)));
    leading.join();
    test.failover(ofSeconds(1));

    leader.close();

    assertThat(store.coordination().election("e").leader()).isEmpty();
  }

  @Test
  void waitingWrite_usesUpAFault() {
    test.loseNextResponse(KeyRange.prefix("/a"));
    test.failover(ofSeconds(1));
    assertThatThrownBy(() -> store.kv().put("/a", "")).isInstanceOf(IndeterminateException.class);
  }

  @Test
  void waitingWrites_failInACrashOrAnOutage() {
    test.failover(ofSeconds(1));
    var crashed = test.instance("b").store().async().kv().put("/a", "");
    var stranded = store.async().kv().put("/a", "");

    test.instance("b").crash();
    assertThat(crashed.exceptionNow()).isInstanceOf(StoreClosedException.class);
    assertThat(stranded).isNotDone();

    test.loseQuorum();
    assertThat(stranded.exceptionNow()).isInstanceOf(NoLeaderException.class);
    test.clock().advance(ofSeconds(2));
    assertThat(store.cluster().leader()).isEmpty();
  }

  @Test
  void failover_withoutADuration_isRejected() {
    assertThatThrownBy(() -> test.failover(Duration.ZERO))
        .isInstanceOf(InvalidArgumentException.class);
  }
}
