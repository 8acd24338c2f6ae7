package io.replistore.core.internal.recipes.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watches;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.ephemeral.AttemptQueue;
import io.replistore.core.internal.recipes.ephemeral.EphemeralContext;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applications that register an instance while the store has no leader, for example at its start.
 */
class RegisterLaterTest {
  private static final Bytes DIRECTORY = Bytes.utf8("/r/");
  private static final ServiceInstance INSTANCE = ServiceInstance.of("orders", "here").id("1");
  private static final Duration SOON = Duration.ofSeconds(10);

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  /** The failures of store calls, by method name. */
  private final Map<String, StoreException> failures = new HashMap<>();

  private final ServiceRegistry others = registry(store);
  private final ServiceRegistry registry =
      registry(
          Proxies.of(
              ReplicatedStore.class,
              store,
              (method, args) -> {
                StoreException failure = failures.get(method.getName());
                if (failure != null) {
                  throw failure;
                }
                return method.getName().equals("watch")
                    ? Proxies.of(Watches.class, store.watch(), this::watch)
                    : Proxies.call(store, method, args);
              }));
  private final List<State> reported = new ArrayList<>();

  /** The signals held back for slow watchers. */
  private final List<Runnable> late = new ArrayList<>();

  private boolean isSlow;

  /** Whether watchers fail at the next events. */
  private boolean isFailing;

  private Object watch(Method method, Object[] args) throws Throwable {
    WatchListener listener = (WatchListener) args[2];
    args[2] =
        (WatchListener)
            signal -> {
              if (isFailing && signal instanceof WatchSignal.Events) {
                throw new IllegalStateException("as if");
              } else if (isSlow) {
                late.add(() -> listener.onSignal(signal));
              } else {
                listener.onSignal(signal);
              }
            };
    return Proxies.call(store.watch(), method, args);
  }

  private ServiceRegistry registry(ReplicatedStore seen) {
    EphemeralContext context =
        new EphemeralContext(
            options -> seen.coordination().openSession(defaults -> options),
            options -> openSession(seen, options.ttl()),
            lease -> false,
            revision -> false,
            new AttemptQueue(Runnable::run),
            TestContexts.of(Runnable::run, clock),
            SessionOptions.DEFAULT.ttl());
    return new StoreServiceRegistry(RecipeStores.of(seen), DIRECTORY, context);
  }

  private static CompletableFuture<Session> openSession(ReplicatedStore seen, Duration ttl) {
    try {
      return CompletableFuture.completedFuture(seen.coordination().openSession(o -> o.ttl(ttl)));
    } catch (StoreException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"coordination", "txn", "watch"})
  void notRetrying_throwsAndNeverRegisters(String timeoutError) {
    failures.put(timeoutError, new NoLeaderException());

    assertThatThrownBy(() -> registry.register(INSTANCE)).isInstanceOf(NoLeaderException.class);

    failures.clear();
    clock.advance(SOON);
    assertThat(others.discover("orders")).isEmpty();
    assertThat(store.leases().list().leases()).isEmpty();
  }

  private Registration registerWithoutLeader(boolean replaces) {
    failures.put("coordination", new NoLeaderException());
    Registration registration =
        registry.register(INSTANCE, o -> new RegistrationOptions(o.ttl(), replaces, true));
    registration.addListener(reported::add);
    assertThat(registration.state()).isEqualTo(State.REJOINING);
    clock.advance(SOON);
    assertThat(registration.state()).isEqualTo(State.REJOINING);
    failures.clear();
    clock.advance(SOON);
    return registration;
  }

  @Test
  void noLeader_registersWhenThereIsOne() {
    Registration registration = registerWithoutLeader(false);

    assertThat(reported).containsExactly(State.REJOINING, State.REGISTERED);
    assertThat(others.discover("orders")).containsExactly(INSTANCE);
    registration.close();
    assertThat(others.discover("orders")).isEmpty();
  }

  @Test
  void outcomeUnknown_stillRegisters() {
    failures.put("txn", new IndeterminateException("a fault of the test"));

    Registration registration = registry.register(INSTANCE, RegistrationOptions::retrying);

    assertThat(registration.state()).isEqualTo(State.REGISTERED);
    assertThat(others.discover("orders")).containsExactly(INSTANCE);
  }

  @Test
  void idAlreadyInUse_isLeftToItsOwnerOrTakenOver() {
    Registration other = others.register(INSTANCE);

    Registration polite = registerWithoutLeader(false);
    clock.advance(Duration.ofMinutes(2)); // until it has seen the owner renew its lease
    assertThat(polite.state()).isEqualTo(State.REPLACED);
    assertThat(other.state()).isEqualTo(State.REGISTERED);

    Registration next = registerWithoutLeader(true);
    assertThat(next.state()).isEqualTo(State.REGISTERED);
    assertThat(other.state()).isEqualTo(State.REPLACED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void instanceToReplaceReturnsFirst_isStillReplaced(boolean isDeliveredLate) {
    isSlow = isDeliveredLate;
    failures.put("coordination", new NoLeaderException());
    Registration next = registry.register(INSTANCE, o -> o.replacing().retrying());
    Registration other = others.register(INSTANCE);
    assertThat(next.state()).isEqualTo(State.REJOINING);

    failures.clear();
    clock.advance(SOON);
    List.copyOf(late).forEach(Runnable::run);

    assertThat(next.state()).isEqualTo(State.REGISTERED);
    assertThat(other.state()).isEqualTo(State.REPLACED);
    assertThat(others.discover("orders")).containsExactly(INSTANCE);
  }

  @Test
  void closedBeforeThereIsALeader_isNeverRegistered() {
    failures.put("coordination", new NoLeaderException());
    Registration registration = registry.register(INSTANCE, RegistrationOptions::retrying);

    registration.close();
    failures.clear();
    clock.advance(SOON);

    assertThat(registration.state()).isEqualTo(State.CLOSED);
    assertThat(others.discover("orders")).isEmpty();
    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void tooManyWatchers_throwsAndLeavesNothing() {
    failures.put("watch", new OverloadedException("watchersMax", 1));

    assertThatThrownBy(() -> registry.register(INSTANCE)).hasMessageContaining("watchersMax");

    assertThat(others.discover("orders")).isEmpty();
    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void tooManyWatchersLater_staysRegistered_andWatchesWhenItCan() {
    failures.put("coordination", new NoLeaderException());
    failures.put("watch", new OverloadedException("watchersMax", 1));
    Registration registration = registry.register(INSTANCE, RegistrationOptions::retrying);
    failures.remove("coordination");
    clock.advance(SOON);
    registration.addListener(reported::add);
    clock.advance(SOON);
    assertThat(reported).containsExactly(State.REGISTERED);

    failures.clear();
    clock.advance(SOON);

    others.register(INSTANCE, o -> new RegistrationOptions(o.ttl(), true, false));
    assertThat(registration.state()).isEqualTo(State.REPLACED);
  }

  @Test
  void watcherFails_checksForMissedChanges() {
    Registration registration = registry.register(INSTANCE);
    isFailing = true;

    others.register(INSTANCE, RegistrationOptions::replacing);

    assertThat(registration.state()).isEqualTo(State.REPLACED);
  }

  @Test
  void interrupted_throwsAndLeavesNothing() {
    failures.put("txn", new IndeterminateException("a fault of the test"));
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> registry.register(INSTANCE, RegistrationOptions::retrying))
        .isInstanceOf(StoreException.class);

    assertThat(Thread.interrupted()).isTrue();
    failures.clear();
    clock.advance(Duration.ofSeconds(60));
    assertThat(others.discover("orders")).isEmpty();
  }
}
