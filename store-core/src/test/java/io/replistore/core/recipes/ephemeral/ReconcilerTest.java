package io.replistore.core.recipes.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.recipes.Proxies;
import io.replistore.core.recipes.TestContexts;
import io.replistore.core.threads.StarvedExecutor;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reconciles a key without the watcher that would detect other writers. */
class ReconcilerTest implements Reconciler.Listener {
  private static final Bytes KEY = Bytes.utf8("/r/s/i");
  private static final Bytes VALUE = Bytes.utf8("here");

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));
  private final Session session = store.coordination().openSession();
  private final StarvedExecutor executor = new StarvedExecutor();
  private final EphemeralContext context =
      new EphemeralContext(
          o -> CompletableFuture.completedFuture(store.coordination().openSession(p -> o)),
          new AttemptQueue(executor),
          TestContexts.of(executor, ticker),
          session.ttl());

  /** Actions to run before the next store calls, by method name. */
  private final Map<String, Runnable> before = new HashMap<>();

  private final ReplicatedStore seen =
      Proxies.of(
          ReplicatedStore.class,
          store,
          (method, args) ->
              method.getName().equals("async")
                  ? Proxies.of(AsyncStore.class, store.async(), this::call)
                  : Proxies.call(store, method, args));
  private final Reconciler reconciler =
      new Reconciler(
          seen, context, KEY, this, () -> VALUE, RegistrationOptions.DEFAULT, Optional.of(session));
  private final List<String> reported = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  private Object call(Method method, Object[] args) throws Throwable {
    Runnable first = before.remove(method.getName());
    if (first != null) {
      first.run();
    }
    return Proxies.call(store.async(), method, args);
  }

  private void put(Session by) {
    store.kv().put(KEY, VALUE, o -> o.lease(by.lease()));
  }

  @Override
  public void onRegistered() {
    reported.add("registered");
  }

  @Override
  public void onLost() {
    reported.add("lost");
  }

  @Override
  public void onTaken() {
    reported.add("taken");
  }

  @Override
  public void onStoreClosed() {
    reported.add("store closed");
  }

  @Test
  void keyOfAnotherOwner_isLeftUnchanged() {
    Session other = store.coordination().openSession();
    put(other);
    reconciler.lose();

    assertThat(reported).containsExactly("lost", "taken");
    assertThat(store.kv().get(KEY).find().orElseThrow().lease()).isEqualTo(other.lease());
  }

  @Test
  void existingKey_isNotPutAgain() {
    put(session);
    reconciler.lose();

    assertThat(reported).containsExactly("lost", "registered");
    assertThat(store.kv().get(KEY).find().orElseThrow().version()).isEqualTo(1);
  }

  @Test
  void lostSession_keyOnItsLease_isMovedToTheNextSession() {
    put(session);
    reconciler.start(session);
    session.close(); // this deletes the key too
    assertThat(reported).containsExactly("lost", "registered");
    Session next = reconciler.state().session().orElseThrow();

    assertThat(next.lease()).isNotEqualTo(session.lease());
    assertThat(store.kv().get(KEY).find().orElseThrow().lease()).isEqualTo(next.lease());
  }

  @Test
  void lostSession_noThreadAvailable_isReplacedLater() {
    store.leases().revoke(session.lease()); // which the session has not noticed yet
    executor.failNext(1);
    reconciler.lose();
    assertThat(reported).containsExactly("lost");

    ticker.advance(Duration.ofSeconds(1));

    assertThat(reported).containsExactly("lost", "registered");
  }

  @Test
  void rejectedAtOnce_isRetried() {
    before.put(
        "txn",
        () -> {
          throw new LimitExceededException("valueBytesMax", 2, 1);
        });
    reconciler.lose();
    assertThat(reported).containsExactly("lost");

    ticker.advance(Duration.ofSeconds(1));

    assertThat(reported).containsExactly("lost", "registered");
  }

  @Test
  void endedWhileItChecks_putsNothing() {
    before.put("kv", reconciler::end);

    reconciler.lose();

    assertThat(store.kv().get(KEY).exists()).isFalse();
  }

  @Test
  void ended_doesNothingMore() {
    reconciler.end();
    reconciler.lose();

    assertThat(reported).containsExactly("lost");
    assertThat(store.kv().get(KEY).exists()).isFalse();
  }
}
