package io.replistore.gateway.service.lock;

import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.TestWatches;
import io.replistore.gateway.auth.Access;
import io.replistore.gateway.auth.Authenticator;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.CallerFactory;
import io.replistore.gateway.service.Permit;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.service.lock.KeyQueue.Place;
import io.replistore.gateway.translate.EtcdStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LockWaiterTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ReplicatedStore users = InMemoryStore.create();
  private final Authenticator authenticator =
      new Authenticator(
          users, GatewayAuth.DEFAULT, true, TIMEOUT, timer, Runnable::run, Runnable::run);

  @AfterEach
  void close() {
    authenticator.close();
    users.close();
    timer.shutdownNow();
  }

  private KeyQueue queue(ReplicatedStore store) {
    return new KeyQueue(Bytes.utf8("lock"), caller(store));
  }

  private Caller caller(ReplicatedStore store) {
    Caller caller =
        new CallerFactory(shown -> store, Runnable::run, TIMEOUT)
            .of(
                Optional.empty(),
                false,
                Optional.empty(),
                List.of(),
                ConnectionResources.sharing(1, 1).open(true));
    return caller.with(Permit.granted(authenticator, caller, Access::requireUser));
  }

  private Place join(ReplicatedStore store) {
    return queue(store).join(LeaseId.NONE, Bytes.empty()).join();
  }

  private static void leave(ReplicatedStore store, Place place) {
    store.kv().delete(KeyRange.single(place.key()), o -> o);
  }

  @Test
  void predecessorLeaves_whileItsWatcherIsOpened_noWatcherIsLeaked() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      Place first = join(store);
      Place second = join(store);
      Place third = join(store);
      AtomicBoolean isGone = new AtomicBoolean();
      ReplicatedStore slow =
          TestWatches.in(
              store,
              (range, options, listener) -> {
                AtomicBoolean isNotified = new AtomicBoolean();
                Watcher opened =
                    store
                        .watch()
                        .watch(
                            range,
                            options,
                            signal -> {
                              listener.onSignal(signal);
                              isNotified.set(true);
                            });
                if (isGone.compareAndSet(false, true)) {
                  leave(store, second);
                  await().untilTrue(isNotified);
                }
                return opened;
              });
      LockWaiter waiter =
          new LockWaiter(queue(slow), caller(slow), third, EtcdStatus.SESSION_EXPIRED::exception)
              .begin();

      leave(store, first);
      waiter.join();
      await().until(() -> store.metrics().watchers() == 0);
    }
  }
}
