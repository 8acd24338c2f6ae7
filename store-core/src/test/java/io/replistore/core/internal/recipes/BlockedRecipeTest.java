package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.recipes.election.RecordingCandidate;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.session.RecipeLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Long-lived recipes retry until they are closed, and health shows while they cannot work. */
class BlockedRecipeTest extends ScriptedFixture {
  private static final NotPermittedException DENIED = new NotPermittedException("txn", "a role");
  private static final Duration SOON = Duration.ofSeconds(1);

  private final BlockedRecipes blocked = registry.blocked();
  private final RecordingCandidate a = new RecordingCandidate();

  @Test
  void candidate_deniedAndThenWaitingForItsTurn_works() {
    Candidacy leader = store.coordination().election("e").join("b", new RecordingCandidate());
    script.reject("async.txn", DENIED);
    Candidacy candidacy = recipes.election("e").join("a", a);
    assertThat(blocked.describe()).contains("election \"e\"", "a role");

    clock.advance(SOON);
    assertThat(blocked.describe()).isEmpty();

    leader.close();
    assertThat(a.leads()).isTrue();
    candidacy.close();
    assertThat(keys("election")).isEmpty();
  }

  @Test
  void candidate_outage_isNotReported() {
    script.reject("async.txn", new NoLeaderException());
    Candidacy candidacy = recipes.election("e").join("a", a);
    assertThat(blocked.isEmpty()).isTrue();

    candidacy.close();
    assertNoLeaks();
  }

  @Test
  void candidate_deniedAndThenWaiting_doesNotPoll() {
    store.coordination().election("e").join("b", new RecordingCandidate());
    script.reject("async.txn", DENIED);
    CompletableFuture<Void> response = script.delayResponse("async.txn");
    recipes.election("e").join("a", a);
    clock.advance(SOON);
    assertThat(ticker.scheduled()).as("the session's renewal and expiry").isEqualTo(2);

    response.complete(null);
    assertThat(blocked.isEmpty()).isTrue();
  }

  @Test
  void candidate_cannotWatchItsPredecessors_backsOffAndIsReported() {
    store.coordination().election("e").join("b", new RecordingCandidate());
    for (int i = 0; i < 7; i++) {
      script.reject("watch.watch", new OverloadedException("watchersMax", 1));
    }
    recipes.election("e").join("a", a);
    clock.advance(Duration.ofMillis(3_150));
    assertThat(blocked.describe()).contains("election \"e\"", "watchersMax");

    clock.advance(LONG);
    assertThat(blocked.isEmpty()).isTrue();
    assertThat(keys("election")).hasSize(2);
  }

  @Test
  void leader_mayNotReadItsKey_keepsLeadingAndWatchesAgain() {
    recipes.election("e").join("a", a);
    script.reject("kv.get", DENIED);
    script.endWatchers(new WatchSignal.Closed(DENIED));
    assertThat(blocked.describe()).contains("a role");

    clock.advance(SOON);
    assertThat(blocked.isEmpty()).isTrue();
    assertThat(a.calls()).containsExactly("elected");

    store.kv().delete(keys("election").get(0).key());
    assertThat(a.calls()).containsExactly("elected", "revoked DELETED", "elected");
  }

  @Test
  void lock_closedWhileItMayNotReadItsKey_isReleased() {
    HeldLock held = recipes.lock("l").lock(LONG);
    script.reject("kv.get", DENIED);
    assertThat(held.isHeld()).isTrue();

    held.close();
    script.reject("kv.get", DENIED);
    clock.advance(BACKOFF);

    assertThat(keys("lock")).isEmpty();
    assertThat(blocked.isEmpty()).isTrue();
    assertNoLeaks();
  }

  @Test
  void lock_watchIsRejectedAfterItStarted_backsOff() {
    assertThat(recipes.lock("l").lock(LONG).isHeld()).isTrue();
    WatchSignal rejected = new WatchSignal.Closed(new OverloadedException("watchersMax", 1));
    script.endWatchers(rejected);
    script.endWatchers(rejected);
    assertThat(store.metrics().watchers()).isZero();

    clock.advance(BACKOFF);
    assertThat(store.metrics().watchers()).isOne();
  }

  @Test
  void loop_stepThrows_isReportedAndRetried() {
    AtomicInteger steps = new AtomicInteger();
    RecipeLoop.Recipe recipe =
        new RecipeLoop.Recipe() {
          @Override
          public void step() {
            if (steps.incrementAndGet() == 1) {
              throw new IllegalStateException("as if");
            }
          }

          @Override
          public void onStopped(StoreException cause) {}
        };
    RecipeLoop loop = new RecipeLoop(registry.context(), blocked.add("the recipe", "r"), recipe);

    assertThatThrownBy(loop::signal).hasMessage("as if");
    assertThat(blocked.describe()).contains("the recipe");
    clock.advance(BACKOFF);
    assertThat(steps).hasValue(2);
  }

  @Test
  void handOver_listenerDoesNotReturn_endsAfterTheTimeout() {
    Candidacy candidacy = recipes.election("e").join("a", a, o -> o.handOverTimeout(SOON));
    Queue<Runnable> stuck = new ArrayDeque<>();
    listeners = stuck::add;
    CompletableFuture<Void> left = candidacy.withdraw();
    listeners = Runnable::run;
    assertThat(keys("election")).hasSize(1);

    clock.advance(SOON);
    assertThat(keys("election")).isEmpty();
    assertThat(left).isNotDone();

    clock.advance(SOON);
    assertThat(left).isCompleted();
    assertNoLeaks();
  }

  @Test
  void ephemeralKey_deniedOrOutOfMemory_returns() {
    EphemeralKey key = recipes.ephemeralKey("k", "up");
    script.reject("async.txn", DENIED);
    script.reject("async.txn", new OutOfMemoryError("as if"));
    store.kv().delete("k");
    assertThat(blocked.describe()).contains("ephemeral key \"k\"", "a role");

    clock.advance(SOON);
    assertThat(key.state()).isEqualTo(State.REGISTERED);
    assertThat(blocked.isEmpty()).isTrue();
  }

  @Test
  void ephemeralKey_closedWhileItsSessionOpens_leavesNoLease() {
    EphemeralKey key = recipes.ephemeralKey("k", "up");
    CompletableFuture<Void> response = script.delayResponse("async.leases.grant");
    store.leases().revoke(store.kv().get("k").find().orElseThrow().lease());

    key.close();
    response.complete(null);

    assertThat(store.leases().list().leases()).isEmpty();
    assertThat(store.kv().get("k").exists()).isFalse();
  }

  @Test
  void overload_isReportedOnlyIfItLasts() {
    BlockedRecipes.Status status = blocked.add("the view", "v");
    for (int i = 0; i < 6; i++) {
      assertThat(blocked.isEmpty()).isTrue();
      status.onFailure(new OverloadedException("watchersMax", 1));
    }
    status.onFailure(new NoLeaderException());
    assertThat(blocked.describe()).contains("watchersMax");

    status.close();
    status.onFailure(DENIED);
    assertThat(blocked.isEmpty()).isTrue();
  }

  @Test
  void reason_isEscapedAndBounded() {
    for (int i = 0; i < 100; i++) {
      blocked.add("the view", "a\n" + "b".repeat(10_000)).onFailure(DENIED);
    }
    assertThat(blocked.describe())
        .doesNotContain("\n")
        .hasSizeLessThan(2_000)
        .endsWith("97 more recipes are blocked");
  }
}
