package io.replistore.core.internal.recipes.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.registry.Registration.State;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.threads.StarvedExecutor;
import io.replistore.core.internal.recipes.FaultyStore.Fault;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Ephemeral keys without a leader, with unknown outcomes, and in a full store. */
class EphemeralKeyFaultTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(clock).limits(o.limits().toBuilder().quotaBytes(100_000).build()));
  private final Process process = new Process(store, clock);

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void startWithoutALeader_retrying_putsTheLatestValueLater() {
    process.network.setUnreachable(true);
    EphemeralKey key = process.recipes().ephemeralKey("k", "first", o -> o.retrying());
    List<State> states = new ArrayList<>();
    key.addListener(states::add);
    key.update("second");
    clock.advance(LONG);
    assertThat(store.kv().get("k").exists()).isFalse();

    process.network.heal();
    clock.advance(LONG);

    assertThat(store.kv().get("k").utf8()).isEqualTo("second");
    assertThat(states).containsExactly(State.REJOINING, State.REGISTERED);
  }

  @Test
  void claimedByAnotherProcessWhileItWasGone_isNotTakenBack() {
    EphemeralKey key = process.recipes().ephemeralKey("k", "first", o -> o.replacing());
    process.network.setUnreachable(true);
    store.leases().revoke(store.leases().list().leases().get(0));
    store.coordination().ephemeralKey("k", "second");

    process.network.heal();
    clock.advance(LONG);

    assertThat(key.state()).isEqualTo(State.REPLACED);
    assertThat(store.kv().get("k").utf8()).isEqualTo("second");
  }

  @Test
  void supersededUpdate_appliedLate_isCorrected() {
    EphemeralKey key = process.recipes().ephemeralKey("k", "idle");
    process.network.next(Fault.EXECUTED_LATE);
    key.update("busy");
    key.update("idle");
    clock.advance(LONG);

    process.network.executeLate();

    assertThat(store.kv().get("k").utf8()).isEqualTo("idle");
  }

  @Test
  void supersededUpdate_whoseResponseWasLost_isCorrected() {
    EphemeralKey key = process.recipes().ephemeralKey("k", "idle");
    process.network.next(Fault.RESPONSE_LOST);
    key.update("busy");
    key.update("idle");

    clock.advance(LONG);

    assertThat(store.kv().get("k").utf8()).isEqualTo("idle");
  }

  @Test
  void fullStore_rejectsNewKeys_andLostKeysReturnWhenThereIsSpace() {
    String value = "v".repeat(30_000);
    EphemeralKey key = store.coordination().ephemeralKey("k", "small");
    store.kv().put("filler", "x".repeat(90_000));
    assertThatThrownBy(() -> store.coordination().ephemeralKey("other", value))
        .isInstanceOf(NoSpaceException.class);
    assertThat(store.leases().list().leases()).hasSize(1);
    key.update(value);
    assertThat(store.kv().get("k").utf8()).isEqualTo("small");
    store.leases().revoke(store.leases().list().leases().get(0));
    clock.advance(LONG);
    assertThat(key.state()).isEqualTo(State.REJOINING);

    store.kv().delete("filler");
    store.kv().compact(store.kv().put("next", "").revision());
    clock.advance(LONG);

    assertThat(key.state()).isEqualTo(State.REGISTERED);
    assertThat(store.kv().get("k").utf8()).isEqualTo(value);
  }

  @Test
  void leaseExpiresBeforeTheFirstPut_isAnOutage() {
    AtomicBoolean expires = new AtomicBoolean(true);
    ReplicatedStore slow =
        Proxies.of(
            ReplicatedStore.class,
            store,
            (method, args) -> {
              if (method.getName().equals("txn") && expires.getAndSet(false)) {
                store.leases().list().leases().forEach(store.leases()::revoke);
              }
              return Proxies.call(store, method, args);
            });
    assertThatThrownBy(() -> process.recipesOver(slow).ephemeralKey("k", "up"))
        .isInstanceOf(UnavailableException.class);

    expires.set(true);
    EphemeralKey key = process.recipesOver(slow).ephemeralKey("k", "up", o -> o.retrying());
    clock.advance(LONG);

    assertThat(key.state()).isEqualTo(State.REGISTERED);
    assertThat(store.kv().get("k").utf8()).isEqualTo("up");
  }

  @Test
  void closedStore_endsTheKey() {
    EphemeralKey key = store.coordination().ephemeralKey("k", "up");

    store.close();

    assertThat(key.state()).isEqualTo(State.CLOSED);
  }

  @Test
  void startAfterACrashOfAllMembers_waitsForItsOldKeyToExpire() {
    LeaseId old = store.leases().grant(LONG).id();
    store.kv().put("k", "busy", o -> o.lease(old));
    process.network.setUnreachable(true);
    EphemeralKey key = process.recipes().ephemeralKey("k", "idle", o -> o.retrying());
    process.network.heal();

    clock.advance(LONG.dividedBy(2));
    assertThat(key.state()).isEqualTo(State.REJOINING);
    assertThat(store.kv().get("k").utf8()).isEqualTo("busy");

    clock.advance(LONG);
    assertThat(key.state()).isEqualTo(State.REGISTERED);
    assertThat(store.kv().get("k").utf8()).isEqualTo("idle");
  }

  @Test
  void equalKeyOfALiveOwner_retrying_isLeftToIt() {
    EphemeralKey first = store.coordination().ephemeralKey("k", "up");
    EphemeralKey second = process.recipes().ephemeralKey("k", "up", o -> o.retrying());

    clock.advance(LONG.multipliedBy(2));

    assertThat(second.state()).isEqualTo(State.REPLACED);
    assertThat(first.state()).isEqualTo(State.REGISTERED);
    assertThat(store.kv().get("k").find().orElseThrow().version()).isEqualTo(1);
    assertThat(store.leases().list().leases()).hasSize(1);
    assertThat(store.status().alarms()).isEmpty();
  }

  @Test
  void equalKeyOfThisProcess_retrying_isRejectedAtOnce() {
    store.coordination().ephemeralKey("k", "up");

    assertThatThrownBy(() -> store.coordination().ephemeralKey("k", "up", o -> o.retrying()))
        .isInstanceOf(KeyExistsException.class);
    assertThat(store.leases().list().leases()).hasSize(1);
  }

  /** In etcd's whole seconds, a short TTL that is being renewed always has the same remainder. */
  @Test
  void equalKeyOfALiveOwner_remainingTtlLooksConstant_isLeftToIt() {
    LeaseId lease = store.coordination().openSession().lease();
    store.kv().put("k", "up", o -> o.lease(lease));
    LeaseStatus constant = store.leases().timeToLive(lease);
    AsyncLeases leases =
        replacing(
            AsyncLeases.class,
            store.async().leases(),
            "timeToLiveWithoutKeys",
            CompletableFuture.completedFuture(constant));
    AsyncStore async = replacing(AsyncStore.class, store.async(), "leases", leases);
    EphemeralKey second =
        process
            .recipesOver(replacing(ReplicatedStore.class, store, "async", async))
            .ephemeralKey("k", "up", o -> o.retrying());

    clock.advance(LONG.multipliedBy(2));

    assertThat(second.state()).isEqualTo(State.REPLACED);
  }

  private static <T> T replacing(Class<T> type, T target, String name, Object result) {
    return Proxies.of(
        type,
        target,
        (method, args) ->
            method.getName().equals(name) ? result : Proxies.call(target, method, args));
  }

  @Test
  void lostSession_noThreadAvailable_isReplaced() {
    StarvedExecutor executor = new StarvedExecutor();
    try (SessionRegistry starved =
        new SessionRegistry(RecipeStores.of(store), TestContexts.of(executor, clock))) {
      EphemeralKey key =
          new Recipes(starved).over(store, RecipeStores.of(store)).ephemeralKey("k", "up");
      LeaseId lost = store.kv().get("k").find().orElseThrow().lease();

      executor.failNext(Integer.MAX_VALUE);
      store.leases().revoke(lost); // which the session has not noticed yet
      clock.advance(Duration.ofSeconds(1));
      executor.failNext(0);
      clock.advance(Duration.ofSeconds(1));

      assertThat(key.state()).isEqualTo(State.REGISTERED);
      assertThat(store.leases().list().leases())
          .containsExactly(store.kv().get("k").find().orElseThrow().lease())
          .doesNotContain(lost);
    }
  }
}
