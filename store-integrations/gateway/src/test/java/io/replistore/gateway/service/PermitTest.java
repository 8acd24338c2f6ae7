package io.replistore.gateway.service;

import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.auth.Authenticator;
import io.replistore.gateway.service.flow.ConnectionResources;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Permits of watches, which may end at any moment. */
class PermitTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void endTimer() {
    timer.shutdownNow();
  }

  @Test
  void closedBeforeItWaitsForChanges_isNotRetained() {
    try (ReplicatedStore store = InMemoryStore.create();
        Authenticator authenticator =
            new Authenticator(
                store, GatewayAuth.DEFAULT, true, TIMEOUT, timer, Runnable::run, Runnable::run)) {
      CallerFactory callers = new CallerFactory(shown -> store, Runnable::run, TIMEOUT);
      WeakReference<Permit> permit =
          closed(
              authenticator,
              callers.of(
                  Optional.empty(),
                  false,
                  Optional.empty(),
                  List.of(),
                  ConnectionResources.sharing(1, 1).open(true)));
      await()
          .until(() -> {
            System.gc();
            return permit.get() == null;
          });
    }
  }

  private static WeakReference<Permit> closed(Authenticator authenticator, Caller caller) {
    Permit permit =
        Permit.granted(authenticator, caller, access -> access.requireRead(KeyRange.all()));
    permit.close();
    permit.whenRevoked(rejection -> {});
    return new WeakReference<>(permit);
  }
}
