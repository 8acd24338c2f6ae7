package io.replistore.core.internal.recipes.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.Leases;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.ephemeral.AttemptQueue;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sessions and registrations on a store so overloaded that lease requests time out. */
class RegistryOverloadTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration TTL = RegistrationOptions.DEFAULT.ttl();

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final ReplicatedStore seen = Proxies.of(ReplicatedStore.class, store, this::onStore);
  private final Coordination coordination =
      new Recipes(new SessionRegistry(RecipeStores.of(seen), TestContexts.of(Runnable::run, clock)))
          .over(seen, RecipeStores.of(seen));

  /** While true, grants are applied, other lease requests are not, and all of them time out. */
  private boolean isOverloaded;

  private int pendingGrants;
  private int pendingGrantsMax;

  private Object onStore(Method method, Object[] args) throws Throwable {
    return switch (method.getName()) {
      case "leases" -> Proxies.of(Leases.class, store.leases(), this::onLeases);
      case "async" ->
          Proxies.of(
              AsyncStore.class,
              store.async(),
              (m, a) ->
                  m.getName().equals("leases")
                      ? Proxies.of(AsyncLeases.class, store.async().leases(), this::onAsyncLeases)
                      : Proxies.call(store.async(), m, a));
      default -> Proxies.call(store, method, args);
    };
  }

  private Object onLeases(Method method, Object[] args) throws Throwable {
    Object result = Proxies.call(store.leases(), method, args);
    if (isOverloaded && method.getName().equals("grant")) {
      throw new IndeterminateException("timed out");
    }
    return result;
  }

  private Object onAsyncLeases(Method method, Object[] args) throws Throwable {
    if (!isOverloaded) {
      return Proxies.call(store.async().leases(), method, args);
    }
    CompletableFuture<Void> response = new CompletableFuture<>();
    if (method.getName().equals("grant")) {
      Proxies.call(store.async().leases(), method, args);
      pendingGrantsMax = Math.max(pendingGrantsMax, ++pendingGrants);
      clock.schedule(TIMEOUT, () -> pendingGrants--);
    }
    clock.schedule(
        TIMEOUT, () -> response.completeExceptionally(new IndeterminateException("timed out")));
    return response;
  }

  @AfterEach
  void close() {
    store.close();
  }

  private List<LeaseId> leases() {
    return store.leases().list().leases();
  }

  private Registration register(int id, Duration ttl) {
    return coordination
        .registry("main")
        .register(ServiceInstance.of("orders", "here").id("i" + id), o -> o.ttl(ttl).retrying());
  }

  private void failToOpenSession() {
    isOverloaded = true;
    assertThatThrownBy(coordination::openSession).isInstanceOf(UnavailableException.class);
    isOverloaded = false;
  }

  @Test
  void grantTimesOutRepeatedly_registrationUsesOneLease() {
    isOverloaded = true;
    Registration registration = register(1, Duration.ofHours(1));
    clock.advance(Duration.ofMinutes(1));
    List<LeaseId> granted = leases();
    assertThat(granted).hasSize(1);

    isOverloaded = false;
    clock.advance(TIMEOUT.multipliedBy(2));

    assertThat(registration.state()).isEqualTo(State.REGISTERED);
    assertThat(leases()).isEqualTo(granted);
  }

  @Test
  void grantTimedOut_nextSessionTakesOverTheLeaseWithItsFullTtl() {
    failToOpenSession();
    LeaseId granted = leases().get(0);
    clock.advance(TTL.minusSeconds(1));

    Session session = coordination.openSession();

    assertThat(session.lease()).isEqualTo(granted);
    assertThat(store.leases().timeToLive(granted).remaining()).isEqualTo(TTL);
    assertThat(coordination.openSession().lease()).isNotEqualTo(granted);
  }

  @Test
  void grantTimedOut_sessionWithAnotherTtlGetsItsOwnLease() {
    failToOpenSession();

    Session session = coordination.openSession(o -> o.ttl(TTL.plusSeconds(1)));

    assertThat(session.ttl()).isEqualTo(TTL.plusSeconds(1));
    assertThat(leases()).hasSize(2);
  }

  @Test
  void grantTimedOutAndTheLeaseExpired_nextSessionStillOpens() {
    failToOpenSession();
    clock.advance(TTL.multipliedBy(2));
    assertThat(leases()).isEmpty();

    Session session = coordination.openSession();

    assertThat(leases()).containsExactly(session.lease());
  }

  @Test
  void allSessionsAreLost_fewRegisterAtATime_andAllRecoverWhenTheLoadIsGone() {
    int count = 4 * AttemptQueue.RUNNING_MAX;
    List<Registration> all = IntStream.range(0, count).mapToObj(i -> register(i, TTL)).toList();

    isOverloaded = true;
    clock.advance(Duration.ofMinutes(1));
    assertThat(all).allMatch(one -> one.state() == State.REJOINING);
    assertThat(pendingGrantsMax).isEqualTo(AttemptQueue.RUNNING_MAX);
    assertThat(leases()).hasSizeLessThanOrEqualTo(AttemptQueue.RUNNING_MAX);

    isOverloaded = false;
    clock.advance(TIMEOUT.multipliedBy(2));
    assertThat(all).allMatch(one -> one.state() == State.REGISTERED);
    assertThat(coordination.registry("main").discover("orders")).hasSize(count);
    assertThat(leases()).hasSize(count);
  }
}
