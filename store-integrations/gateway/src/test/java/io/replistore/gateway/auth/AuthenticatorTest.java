package io.replistore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.view.RangeView;
import io.replistore.core.time.ManualTicker;
import io.replistore.gateway.GatewayAuth;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AuthenticatorTest {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final Queue<Runnable> later = new ArrayDeque<>();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(0) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
          later.add(task);
          return super.schedule(() -> {}, delay, unit);
        }
      };
  private final Authenticator authenticator =
      new Authenticator(
          store,
          GatewayAuth.DEFAULT,
          false,
          Duration.ofSeconds(1),
          timer,
          Runnable::run,
          Runnable::run);

  @AfterEach
  void close() {
    authenticator.close();
    store.close();
    timer.shutdownNow();
  }

  private Access access() {
    return authenticator.access(authenticator.users().now(), Optional.empty(), List.of());
  }

  private <E extends StoreException> E rejected(Class<E> reason) {
    return catchThrowableOfType(reason, this::access);
  }

  /** Simulates a lack of memory for the changes that a snapshot has brought. */
  private void endView() {
    ((RangeView) authenticator.users().view())
        .end(new MemoryExhaustedException("the history", null));
  }

  @Test
  void access_storeHasStopped_eachClientGetsItsOwnException() {
    store.close();

    assertThat(rejected(StoreClosedException.class))
        .isNotSameAs(rejected(StoreClosedException.class));
  }

  @Test
  void access_userViewHasEnded_isRejectedUntilTheUsersAreReloaded() {
    AtomicInteger changes = new AtomicInteger();
    Subscription _ = authenticator.onChange(changes::incrementAndGet);
    assertThat(access().isUnlimited()).isTrue();

    endView();
    assertThat(rejected(MemoryExhaustedException.class)).isNotNull();
    assertThat(authenticator.failure()).isPresent();
    store.kv().put(Users.STATE, AuthCodec.of(new AuthState(true, 2, Bytes.utf8("secret"))));
    assertThat(changes).hasValue(0);

    later.remove().run();
    assertThat(authenticator.failure()).isEmpty();
    assertThat(access().isUnlimited()).isFalse();
    assertThat(changes).hasPositiveValue();
  }

  @Test
  void access_storeStopsBeforeTheUsersAreLoaded_isRejectedPermanently() {
    endView();
    store.close();

    later.remove().run();

    assertThat(rejected(StoreClosedException.class)).isNotNull();
    assertThat(later).isEmpty();
  }
}
