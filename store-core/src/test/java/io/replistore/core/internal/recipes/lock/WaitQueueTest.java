package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Many waiters in one process on the same lock or semaphore. */
class WaitQueueTest {
  private static final int MANY = 300;

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final Process process = new Process(store, clock);
  private final RecipeKeys keys = RecipeKind.LOCK.keys("l");

  @AfterEach
  void close() {
    process.close();
    store.close();
  }

  private Acquisition enter(ReplicatedStore part, Predecessors predecessors, String value) {
    BoundSession session = process.session(part, SessionOptions.DEFAULT.ttl());
    Bytes key = keys.ticket(session.sessionLease());
    Acquisition acquisition =
        new Acquisition(new QueuedKey(session, key, Bytes.utf8(value), predecessors), Mode.WAIT);
    acquisition.enter();
    return acquisition;
  }

  private List<Acquisition> enterMany(
      ReplicatedStore part, Predecessors predecessors, String value) {
    List<Acquisition> places = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      places.add(enter(part, predecessors, value));
    }
    return places;
  }

  private static void release(Acquisition held) {
    assertThat(held.release()).isTrue();
    held.session().store().kv().delete(held.key());
  }

  @Test
  void manyWaiters_shareOneWatcher() {
    List<Acquisition> places = enterMany(process.store, new Predecessors.All(keys.all()), "");

    assertThat(process.network.watches()).isEqualTo(1);
    for (int i = 0; i < MANY; i++) {
      assertThat(places.get(i).isHeld()).isTrue();
      assertThat(places.stream().filter(Acquisition::isHeld)).hasSize(1);
      release(places.get(i));
    }
    assertThat(process.network.watches()).isEqualTo(1);
    assertThat(store.metrics().watchers()).isZero();
  }

  @Test
  void manyWaitForPermits_theFirstOnesAreServed() {
    List<Acquisition> places =
        enterMany(process.store, new Predecessors.Permits(keys.all(), 2, 7), "2");
    assertThat(places.stream().filter(Acquisition::isHeld)).isEqualTo(places.subList(0, 3));

    release(places.get(1));

    assertThat(places.get(3).isHeld()).isTrue();
    assertThat(places.get(4).isHeld()).isFalse();
  }

  /** The queue also holds a key from a release that predates lines. */
  @Test
  void keyOfAnotherProcessBetweenThem_isWaitedFor() {
    Acquisition first = enter(process.store, new Predecessors.All(keys.all()), "");
    store.kv().put(keys.key("32695410dcc0ca06-1"), Bytes.empty());
    Acquisition last = enter(process.store, new Predecessors.All(keys.all()), "");

    release(first);
    assertThat(last.isHeld()).isFalse();
    store.kv().delete(KeyRange.single(keys.key("32695410dcc0ca06-1")));

    assertThat(last.isHeld()).isTrue();
  }

  @Test
  void waitersOfTheSameNamespace_shareTheirLine() {
    Predecessors predecessors = new Predecessors.All(keys.all());
    for (int i = 0; i < 10; i++) {
      enter(process.store.namespace(Bytes.utf8("n/")), predecessors, "");
    }

    assertThat(store.metrics().watchers()).isEqualTo(1);
  }
}
