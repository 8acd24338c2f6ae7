package io.replistore.core.testing;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Op;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.common.time.SystemTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Several instances, which crash, stop and are disconnected. */
@Timeout(60)
class TestInstanceTest {
  private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();

  @AfterEach
  void close() {
    Thread.interrupted();
    test.close();
  }

  private final TestInstance first = test.instance("a");
  private final ReplicatedStore second = test.instance("b").store();

  @Test
  void instances_shareTheData_butNeitherNameNorSession() {
    store.kv().put("/a", "1");
    assertThat(store.coordination().lock("l").tryLock()).isPresent();

    ReplicatedStore late = test.instance("c").store();

    assertThat(late.kv().get("/a", o -> o.serializable()).utf8()).isEqualTo("1");
    assertThat(late.cluster().self().name()).isEqualTo("c");
    assertThat(late.coordination().lock("l").tryLock()).isEmpty();
    assertThat(test.instances()).extracting(TestInstance::name).containsExactly("a", "b", "c");
    Revision now = store.status().revision();
    assertThat(late.maintenance().hash(now).hash()).isEqualTo(store.maintenance().hash(now).hash());
    assertThat(late.coordination().admin().problems()).isEmpty();
  }

  @Test
  void crash_keepsItsLocksUntilTheTtl_evenAfterARestart() {
    assertThat(store.coordination().lock("l").tryLock()).isPresent();
    test.clock().advance(ofDays(1));

    first.crash();

    assertThatThrownBy(() -> store.kv().put("/a", "")).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(first::store).hasMessageContaining("instance a is down");
    ReplicatedStore restarted = first.restart();
    test.clock().advance(ofSeconds(14));
    assertThat(restarted.coordination().lock("l").tryLock()).isEmpty();
    test.clock().advance(ofSeconds(2));
    assertThat(second.coordination().lock("l").tryLock()).isPresent();
  }

  @Test
  void crash_showsInHealth_butNotToTheHealthListenersOfFollowers() {
    List<Boolean> healthy = new ArrayList<>();
    second.cluster().addHealthListener(health -> healthy.add(health.isHealthy()));

    first.crash();

    assertThat(second.cluster().health().isHealthy()).isFalse();
    assertThat(healthy).containsExactly(true);
  }

  @Test
  void close_releasesItsLocksAtOnce() {
    assertThat(store.coordination().lock("l").tryLock()).isPresent();

    store.close();

    assertThat(first.isUp()).isFalse();
    assertThat(second.coordination().lock("l").tryLock()).isPresent();
  }

  @Test
  void disconnect_freezesItsData_andReconnectDeliversTheMissedEvents() {
    List<WatchSignal> signals = new ArrayList<>();
    store.watch().watch(KeyRange.all(), signals::add);
    first.disconnect();

    second.kv().put("/a", "1");

    assertThat(store.kv().get("/a", o -> o.serializable()).exists()).isFalse();
    assertThatThrownBy(() -> store.kv().get("/a")).isInstanceOf(NoLeaderException.class);
    assertThat(signals).isEmpty();
    first.reconnect();
    assertThat(signals).singleElement().isInstanceOf(WatchSignal.Events.class);
  }

  @Test
  void disconnect_formerLeader_noticesItsLoss_andItsGuardFails() {
    Leadership old = RecipeCalls.join(store).leadership().orElseThrow();
    Candidacy next = RecipeCalls.join(second);
    first.disconnect();

    test.clock().advance(ofSeconds(16));

    assertThat(old.isHeld()).isFalse();
    assertThat(next.leadership()).isPresent();
    first.reconnect();
    assertThat(store.txn().when(old.guard()).then(Op.put("/a", "stale")).commit().succeeded())
        .isFalse();
  }

  @Test
  void concurrentCallers_neverReadAStaleValue() {
    CompletableFuture<?> writer =
        CompletableFuture.runAsync(
            () -> IntStream.range(0, 2_000).forEach(i -> store.kv().put("/a", "")));

    while (!writer.isDone()) {
      Revision seen = store.kv().get("/a").revision();
      assertThat(second.kv().get("/a").revision()).isGreaterThanOrEqualTo(seen);
    }
    writer.join();
  }

  @Test
  void badInput_isRejected() {
    assertThatThrownBy(() -> test.instance("leader")).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> test.instance("a b")).isInstanceOf(InvalidConfigException.class);
    assertThatThrownBy(first::restart).hasMessageContaining("instance a is up");
    try (SystemTicker system = new SystemTicker("clock")) {
      assertThatThrownBy(() -> TestStore.open(o -> o.ticker(system)))
          .isInstanceOf(InvalidConfigException.class);
    }
    test.close();
    assertThatThrownBy(() -> test.instance("c")).isInstanceOf(StoreClosedException.class);
  }
}
