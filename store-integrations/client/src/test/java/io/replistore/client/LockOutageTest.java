package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.FaultyProxy;
import io.replistore.core.NeedsSockets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The request timeout is longer than a test may take, so no call may wait for it. */
@NeedsSockets
class LockOutageTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Duration SHORT = Duration.ofMillis(50);

  private final Server server = Server.Kind.GATEWAY.start();
  private final FaultyProxy proxy = new FaultyProxy(server.port());
  private final ReplicatedStore client =
      Server.ready(
          RemoteStoreConfig.builder().endpoints(proxy.url()).requestTimeout(LONG).sessionTtl(LONG));
  private final Coordination recipes = client.coordination();

  @AfterEach
  void close() {
    proxy.resume();
    client.close();
    proxy.close();
    server.close();
  }

  private static Future<?> start(Callable<?> call) {
    FutureTask<?> task = new FutureTask<>(call);
    new Thread(task).start();
    return task;
  }

  @Test
  void asynchronousCalls_returnAtOnce() {
    HeldLock held = recipes.lock("held").lock(LONG);
    proxy.pause();

    assertThat(held.isHeld()).isTrue();
    assertThat(
            List.<CompletableFuture<?>>of(
                recipes.lock("l").lockAsync(LONG),
                recipes.lock("l").tryLockAsync(),
                recipes.semaphore("s", 1).acquireAsync(LONG),
                recipes.semaphore("s", 1).tryAcquireAsync(),
                recipes.counter("c").getAsync(),
                recipes.counter("c").incrementAndGetAsync(),
                recipes.counter("c").compareAndSetAsync(0, 1),
                held.closeAsync()))
        .noneMatch(CompletableFuture::isDone);
  }

  @Test
  void blockingCalls_keepTheirTimeouts() {
    recipes.lock("l").lock(LONG);
    recipes.semaphore("s", 2).acquire(2, LONG);
    Duration untilTheOutage = Duration.ofSeconds(3);
    List<Future<?>> waiting =
        List.of(
            start(() -> recipes.lock("l").lock(untilTheOutage)),
            start(() -> recipes.semaphore("s", 2).acquire(untilTheOutage)));
    await()
        .until(() ->
            client.kv().range(KeyRange.prefix("/coordination/")).count() >= 4
                || waiting.get(0).isDone());
    proxy.pause();
    List<Future<?>> late =
        List.of(
            start(() -> recipes.lock("l").lock(SHORT)),
            start(() -> recipes.readWriteLock("l").readLock().lock(SHORT)),
            start(() -> recipes.semaphore("s", 2).acquire(SHORT)));

    await().until(() -> waiting.stream().allMatch(Future::isDone));
    assertThat(late)
        .allSatisfy(
            call -> assertThatThrownBy(call::get).hasCauseInstanceOf(UnavailableException.class));
  }
}
