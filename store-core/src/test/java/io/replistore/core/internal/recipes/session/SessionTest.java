package io.replistore.core.internal.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.PausableTicker;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SessionTest {
  private static final Duration TTL = Duration.ofSeconds(9);
  private static final Duration MARGIN = TTL.dividedBy(5);

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final PausableTicker process = new PausableTicker(clock);
  private final Coordination pausable =
      new Recipes(
              new SessionRegistry(RecipeStores.of(store), TestContexts.of(Runnable::run, process)))
          .over(store, RecipeStores.of(store));
  private final List<LossReason> losses = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  private Session open(Coordination coordination) {
    Session session = coordination.openSession(o -> o.ttl(TTL));
    session.onLost(losses::add);
    return session;
  }

  @Test
  void open_timePasses_staysAlive() {
    Session session = open(store.coordination());
    clock.advance(TTL.multipliedBy(10));

    assertThat(session.isAlive()).isTrue();
    assertThat(session.ttl()).isEqualTo(TTL);
    assertThat(session.lossReason()).isEmpty();
    assertThat(store.leases().timeToLive(session.lease()).remaining()).isPositive();
    assertThat(losses).isEmpty();
  }

  @Test
  void defaultSession_maximumTtlIsShorter_usesTheMaximum() {
    Duration longest = Duration.ofSeconds(10);
    try (ReplicatedStore strict =
        InMemoryStore.create(
            o -> o.ticker(clock).limits(o.limits().toBuilder().leaseTtlMax(longest).build()))) {
      strict.coordination().lock("l").lock(TTL).close();
      assertThat(strict.leases().list().leases()).hasSize(1);
    }
  }

  @Test
  void sessionTtl_appliesToTheDefaultSessionAndToSessionsThatSetNone() {
    Duration ttl = Duration.ofSeconds(3);
    try (ReplicatedStore fast = InMemoryStore.create(o -> o.sessionTtl(ttl).ticker(clock))) {
      Coordination recipes = fast.namespace("/p/").coordination();
      recipes.lock("l").lock(TTL);
      fast.leases().revoke(fast.leases().list().leases().get(0));
      clock.advance(ttl);
      recipes.lock("l").lock(TTL); // with the next default session
      recipes.openSession();
      recipes.registry("r").register(ServiceInstance.of("s", "here"));
      recipes.ephemeralKey("k", "v");

      assertThat(fast.leases().list().leases())
          .map(lease -> fast.leases().timeToLive(lease).granted())
          .containsExactly(ttl, ttl, ttl, ttl);
      assertThat(open(recipes).ttl()).isEqualTo(TTL);
    }
  }

  @Test
  void sessionTtl_outsideTheLeaseLimits_isRejected() {
    for (Duration ttl : List.of(Duration.ZERO, Duration.ofSeconds(-1), Duration.ofDays(200_000))) {
      assertThatThrownBy(() -> InMemoryStore.create(o -> o.sessionTtl(ttl)))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContainingAll("sessionTtl", MessageText.duration(ttl), "from 1 ms");
    }
  }

  @Test
  void renewals_occurSixTimesBeforeTheMargin() {
    Session session = open(store.coordination());

    for (int renewal = 0; renewal < 30; renewal++) {
      clock.advance(TTL.minus(MARGIN).dividedBy(6));
      assertThat(store.leases().timeToLive(session.lease()).remaining()).isEqualTo(TTL);
    }
  }

  @Test
  void close_revokesAndReportsOnce() {
    Session session = open(store.coordination());
    store.kv().put("/live/a", "up", o -> o.lease(session.lease()));

    session.close();
    session.close();
    clock.advance(TTL.multipliedBy(2));

    assertThat(store.kv().get("/live/a").exists()).isFalse();
    assertThat(store.leases().list().leases()).isEmpty();
    assertThat(session.isAlive()).isFalse();
    assertThat(session.lossReason()).contains(LossReason.CLOSED);
    assertThat(losses).containsExactly(LossReason.CLOSED);
  }

  @Test
  void revokedByAnotherClient_isReportedAtTheNextRenewal() {
    Session session = open(store.coordination());
    store.leases().revoke(session.lease());
    assertThat(losses).isEmpty();

    clock.advance(TTL.dividedBy(3));
    clock.advance(TTL.multipliedBy(2));

    assertThat(losses).containsExactly(LossReason.EXPIRED);
    assertThat(session.isAlive()).isFalse();
  }

  @Test
  void paused_beyondTheTtl_detectsTheLossBeforeAnythingElseRuns() {
    Session session = open(pausable);
    process.pause();
    clock.advance(TTL.minus(MARGIN).minusNanos(1));
    assertThat(session.isAlive()).isTrue();
    clock.advance(Duration.ofNanos(1));

    assertThat(session.isAlive()).isFalse();
    assertThat(losses).containsExactly(LossReason.UNCONFIRMED);

    process.wakeUp();
    clock.advance(TTL.multipliedBy(2));

    assertThat(session.isAlive()).isFalse();
    assertThat(losses).containsExactly(LossReason.UNCONFIRMED);
  }

  @Test
  void paused_neverQueried_isNotifiedOnResume() {
    Session session = open(pausable);
    process.pause();
    clock.advance(TTL.multipliedBy(2));
    assertThat(losses).isEmpty();

    process.wakeUp();

    assertThat(losses).containsExactly(LossReason.UNCONFIRMED);
    assertThat(session.lossReason()).contains(LossReason.UNCONFIRMED);
  }

  @Test
  void paused_briefly_continues() {
    Session session = open(pausable);
    process.pause();
    clock.advance(TTL.dividedBy(3).multipliedBy(2));

    process.wakeUp();
    clock.advance(TTL.multipliedBy(5));

    assertThat(session.isAlive()).isTrue();
    assertThat(losses).isEmpty();
  }

  @Test
  void onLost_afterTheEnd_isNotifiedAtOnce() {
    Session session = open(store.coordination());
    session.close();

    session.onLost(losses::add);

    assertThat(losses).containsExactly(LossReason.CLOSED, LossReason.CLOSED);
  }

  @Test
  void onLost_closedSubscription_isNotNotified() {
    Session session = store.coordination().openSession();
    try (Subscription subscription = session.onLost(losses::add)) {
      assertThat(subscription).isNotNull();
    }

    session.close();

    assertThat(losses).isEmpty();
  }

  @Test
  void onLost_throws_othersAreStillNotified() {
    Session session = store.coordination().openSession();
    session.onLost(reason -> {
      throw new AssertionError("a listener that fails");
    });
    session.onLost(losses::add);

    session.close();

    assertThat(losses).containsExactly(LossReason.CLOSED);
  }

  @Test
  void storeClosed_sessionsEndAndAreRevoked() {
    Session session = open(store.coordination());
    List<String> events = new ArrayList<>();
    store.kv().put("a", "1", o -> o.lease(session.lease()));
    store.watch().key("a", signal -> signal.events().forEach(e -> events.add(e.type().name())));

    store.close();

    assertThat(losses).containsExactly(LossReason.STORE_CLOSED);
    assertThat(session.isAlive()).isFalse();
    assertThat(events).containsExactly("DELETE");
    session.close();
    assertThatThrownBy(() -> store.coordination().openSession())
        .isInstanceOf(StoreClosedException.class);
  }

  @Test
  void namespace_hasSessionsForItsOwnKeys() {
    ReplicatedStore part = store.namespace("/p/");
    Session session = open(part.coordination());
    part.kv().put("a", "1", o -> o.lease(session.lease()));
    assertThat(store.kv().get("/p/a").exists()).isTrue();

    session.close();

    assertThat(store.kv().get("/p/a").exists()).isFalse();
  }

  @Test
  void namespace_leaseHasAKeyOutside_expiresAfterClose() {
    Session session = open(store.namespace("/p/").coordination());
    store.kv().put("outside", "1", o -> o.lease(session.lease()));

    session.close();

    assertThat(store.kv().get("outside").exists()).isTrue();
    clock.advance(TTL);
    assertThat(store.kv().get("outside").exists()).isFalse();
  }

  @Test
  void namespace_leaseHasAKeyOutside_closeReleasesEverythingInside() {
    ReplicatedStore part = store.namespace("/p/");
    Session session = open(part.coordination());
    session.lock("l").lock(TTL);
    for (int i = 0; i < 300; i++) {
      part.kv().put("k" + i, "1", o -> o.lease(session.lease()));
    }
    store.namespace("/q/").kv().put("k", "1", o -> o.lease(session.lease()));

    session.close();

    assertThat(store.leases().timeToLive(session.lease()).keys())
        .containsExactly(Bytes.utf8("/q/k"));
    assertThat(part.coordination().lock("l").tryLock()).isPresent();
  }

  @Test
  void namespace_leaseHasAKeyOutside_storeCloseReleasesEverythingInside() {
    SessionRegistry sessions =
        new SessionRegistry(RecipeStores.of(store), TestContexts.of(Runnable::run, process));
    Session session =
        open(
            new Recipes(sessions)
                .over(store.namespace("/p/"), RecipeStores.of(store.namespace("/p/"))));
    session.lock("l").lock(TTL);
    store.kv().put("outside", "1", o -> o.lease(session.lease()));

    sessions.close();

    assertThat(store.leases().timeToLive(session.lease()).keys())
        .containsExactly(Bytes.utf8("outside"));
  }

  @Test
  void namespace_leaseHasAKeyOutside_lossReleasesEverythingInside() {
    Session session =
        open(
            new Recipes(
                    new SessionRegistry(
                        RecipeStores.of(store), TestContexts.of(Runnable::run, process)))
                .over(store.namespace("/p/"), RecipeStores.of(store.namespace("/p/"))));
    session.lock("l").lock(TTL);
    store.kv().put("outside", "1", o -> o.lease(session.lease()));
    process.pause();
    clock.advance(TTL.dividedBy(2));
    store.leases().keepAlive(session.lease()); // like a renewal whose response was lost
    clock.advance(TTL.dividedBy(2));

    process.wakeUp();
    clock.advance(MARGIN);

    assertThat(losses).containsExactly(LossReason.UNCONFIRMED);
    assertThat(store.leases().timeToLive(session.lease()).keys())
        .containsExactly(Bytes.utf8("outside"));
  }

  @Test
  void readOnly_rejectsSessions() {
    for (ReplicatedStore view :
        List.of(
            store.readOnly(),
            store.namespace("/p/").readOnly(),
            store.readOnly().namespace("/p/"))) {
      assertThatThrownBy(() -> view.coordination().openSession())
          .isInstanceOfSatisfying(
              NotPermittedException.class, e -> assertThat(e.operation()).isEqualTo("openSession"));
    }
    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void open_invalidTtl_isRejected() {
    assertThatThrownBy(() -> store.coordination().openSession(o -> o.ttl(Duration.ZERO)))
        .isInstanceOf(InvalidDurationException.class);
  }

  @Test
  void close_afterTheLeaseIsGone_throwsNothing() {
    Session session = open(store.coordination());
    store.leases().revoke(session.lease());

    session.close();

    assertThat(losses).containsExactly(LossReason.CLOSED);
    assertThatThrownBy(() -> store.leases().timeToLive(session.lease()))
        .isInstanceOf(LeaseNotFoundException.class);
  }
}
