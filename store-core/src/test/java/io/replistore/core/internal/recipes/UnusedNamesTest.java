package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.election.RecordingCandidate;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A recipe that is not in use leaves no key, so applications can use a name per entity. */
class UnusedNamesTest {
  private static final Duration WAIT = Duration.ofMinutes(1);

  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final Coordination recipes = store.coordination();
  private final SharedQueue bounded = recipes.queue("q", o -> o.sizeMax(2));

  @AfterEach
  void close() {
    store.close();
  }

  private List<String> keys() {
    return store.kv().range(KeyRange.all()).keyValues().stream().map(KeyValue::keyUtf8).toList();
  }

  @Test
  void released() {
    recipes.lock("n").lock(WAIT).close();
    recipes.readWriteLock("n").readLock().lock(WAIT).close();
    recipes.semaphore("n", 3).acquire(WAIT).close();
    recipes.semaphore("n", 3).tryAcquire().orElseThrow().close();
    recipes.election("n").join("a", new RecordingCandidate()).close();
    recipes.barrier("n").hold();
    recipes.barrier("n").release();

    assertThat(keys()).isEmpty();
  }

  @Test
  void semaphore_holderDies() {
    Session session = recipes.openSession();
    session.semaphore("n", 3).acquire(WAIT);

    store.leases().revoke(session.lease());

    assertThat(keys()).isEmpty();
  }

  @Test
  void boundedQueue_drained_andStillBounded() {
    QueueConsumer consumer = bounded.consumer();
    for (int round = 0; round < 2; round++) {
      bounded.add("a");
      bounded.add("b");
      assertThatThrownBy(() -> bounded.add("c")).isInstanceOf(QueueFullException.class);
      Claim first = consumer.poll().orElseThrow();
      Claim second = consumer.poll().orElseThrow();

      (round == 0 ? first : second).complete();
      assertThat(keys()).contains("/coordination/queue/q/added");
      (round == 0 ? second : first).complete();
      assertThat(keys()).isEmpty();
    }
  }

  @Test
  void boundedQueue_completedInATransactionOfTheApplication() {
    bounded.add("a");
    bounded.add("b");
    QueueConsumer consumer = bounded.consumer();
    Claim a = consumer.poll().orElseThrow();
    Claim b = consumer.poll().orElseThrow();

    store
        .txn()
        .then(a.completion().toArray(Op[]::new))
        .then(b.completion().toArray(Op[]::new))
        .commit();

    assertThat(keys()).isEmpty();
  }

  @Test
  void doubleBarrier_lastParticipantDies() {
    Session dying = recipes.openSession();
    DoubleBarrier survivor = recipes.doubleBarrier("n", 2);
    Attempt<Boolean> entering = Attempt.of(() -> survivor.enter(WAIT));
    entering.awaitWaiting();
    assertThat(dying.doubleBarrier("n", 2).enter(WAIT)).isTrue();
    assertThat(entering.value()).isTrue();
    Attempt<Boolean> leaving = Attempt.of(() -> survivor.leave(WAIT));
    leaving.awaitWaiting();

    store.leases().revoke(dying.lease());

    assertThat(leaving.value()).isTrue();
    RecipeContract.eventually(() -> keys().isEmpty());
  }
}
