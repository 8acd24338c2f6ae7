package io.replistore.core.internal.recipes.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.recipes.LossyFixture;
import io.replistore.core.internal.recipes.LossyStore.Fate;
import io.replistore.core.internal.recipes.PausableTicker;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What is reported about an item when the responses to its completion are lost. */
class CompletionTest {
  private final LossyFixture fixture = new LossyFixture();
  private final ReplicatedStore store = fixture.store;
  private final SharedQueue queue = store.coordination().queue("q");

  private final PausableTicker ticker = new PausableTicker(fixture.clock);

  /** The consumer's watch listener. */
  private @Nullable WatchListener follower;

  private boolean isPaused;
  private boolean hasLeader = true;
  private final QueueConsumer consumer = consumer();

  @AfterEach
  void close() {
    store.close();
  }

  /** A consumer in its own process, which receives no events after it has read the queue. */
  private QueueConsumer consumer() {
    Executor own =
        task -> {
          if (!isPaused) {
            task.run();
          }
        };
    RecipeContext context = TestContexts.of(Runnable::run, own, ticker);
    return new Recipes(new SessionRegistry(RecipeStores.of(store), context))
        .over(view(), RecipeStores.of(view()))
        .queue("q")
        .consumer();
  }

  private ReplicatedStore view() {
    ReplicatedStore lossy = fixture.lossy.view();
    return Proxies.of(
        ReplicatedStore.class,
        lossy,
        (method, args) -> {
          if (method.getName().equals("txn") && !hasLeader) {
            throw new NoLeaderException();
          }
          return switch (method.getName()) {
            case "kv" -> Proxies.of(KeyValueStore.class, store.kv(), this::read);
            case "watch" -> Proxies.of(Watches.class, store.watch(), this::watch);
            default -> Proxies.call(lossy, method, args);
          };
        });
  }

  private Object read(Method method, Object[] args) throws Throwable {
    if (!hasLeader && !isSerializable(args)) {
      throw new NoLeaderException();
    }
    return Proxies.call(store.kv(), method, args);
  }

  @SuppressWarnings("unchecked")
  private static boolean isSerializable(Object[] get) {
    GetOptions options = ((UnaryOperator<GetOptions>) get[1]).apply(GetOptions.DEFAULT);
    return options.consistency() == ReadConsistency.SERIALIZABLE;
  }

  private Object watch(Method method, Object[] args) throws Throwable {
    if (args[0].equals(ItemOrder.FIFO.keys("q").followed())) {
      follower = (WatchListener) args[2];
      args[2] = (WatchListener) signal -> {};
    }
    return Proxies.call(store.watch(), method, args);
  }

  /** A claim whose completion had {@code fate}, and a second attempt had no effect. */
  private Claim completedWith(Fate fate) {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    fixture.next(fate, Fate.REQUEST_LOST);
    assertThatThrownBy(claim::complete).isInstanceOf(IndeterminateException.class);
    return claim;
  }

  private void endSession() {
    store.leases().list().leases().forEach(store.leases()::revoke);
    fixture.clock.advance(SessionOptions.DEFAULT.ttl());
  }

  private void pause() {
    ticker.pause();
    isPaused = true;
    fixture.clock.advance(SessionOptions.DEFAULT.ttl());
  }

  private static void assertLost(Claim claim, LossReason reason) {
    assertThatThrownBy(claim::complete)
        .isInstanceOfSatisfying(
            HoldLostException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    assertThat(claim.isHeld()).isFalse();
  }

  @Test
  void claimDeletedUndetected_isRejected() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    store.kv().delete(KeyRange.prefix("/coordination/queue/q/claim/"));
    assertThat(claim.isHeld()).isTrue();

    assertLost(claim, LossReason.DELETED);

    assertThat(queue.size()).isEqualTo(1);
  }

  @Test
  void claimDeletedAndHistoryCompacted_isReportedWhenTheQueueIsReread() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    List<LossReason> losses = new ArrayList<>();
    claim.onLost(losses::add);
    Revision gone = store.kv().delete(KeyRange.prefix("/coordination/queue/q/claim/")).revision();
    requireNonNull(follower).onSignal(new WatchSignal.Compacted(gone, gone.next()));

    assertThat(consumer.poll()).isPresent();

    assertThat(losses).containsExactly(LossReason.DELETED);
    assertThat(claim.isHeld()).isFalse();
  }

  @Test
  void responseLost_isFoundByTheNextCall() {
    Claim claim = completedWith(Fate.RESPONSE_LOST);

    claim.complete();

    assertThat(claim.isHeld()).isFalse();
    assertThat(queue.size()).isZero();
  }

  @Test
  void responseLost_theOutageOutlastsTheSession_isFoundByTheNextCall() {
    Claim claim = completedWith(Fate.RESPONSE_LOST);
    hasLeader = false;
    endSession();
    assertThat(claim.isHeld()).isFalse();

    claim.complete();

    assertThat(queue.size()).isZero();
  }

  @Test
  void responseLost_theProcessWakesUpTooLate_isFoundByTheNextCall() {
    Claim claim = completedWith(Fate.RESPONSE_LOST);
    pause();

    claim.complete();

    assertThat(queue.size()).isZero();
  }

  @Test
  void responseLost_releasedAfterwards_isFoundByTheNextCall() {
    Claim claim = completedWith(Fate.RESPONSE_LOST);
    claim.close();

    claim.complete();

    assertThat(queue.size()).isZero();
  }

  @Test
  void responseLost_noLeader_isIndeterminate() {
    Claim claim = completedWith(Fate.RESPONSE_LOST);
    hasLeader = false;

    assertThatThrownBy(claim::complete).isInstanceOf(IndeterminateException.class);
  }

  @Test
  void responseLostAndTheHistoryCompacted_isIndeterminate() {
    Claim claim = completedWith(Fate.RESPONSE_LOST);
    store.kv().compact(store.kv().put("other", "x").revision());

    assertThatThrownBy(claim::complete).isInstanceOf(IndeterminateException.class);
  }

  @Test
  void requestLost_thenSessionLost_isRejected() {
    Claim claim = completedWith(Fate.REQUEST_LOST);
    endSession();

    assertLost(claim, LossReason.EXPIRED);

    assertThat(queue.size()).isEqualTo(1);
    store.kv().compact(store.kv().put("other", "x").revision());
    assertLost(claim, LossReason.EXPIRED);
  }

  @Test
  void theProcessWakesUpTooLate_namesTheReason() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    pause();

    assertLost(claim, LossReason.UNCONFIRMED);
  }
}
