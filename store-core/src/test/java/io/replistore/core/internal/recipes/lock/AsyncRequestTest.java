package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The consumers of an asynchronous request, its order, and its timeout. */
class AsyncRequestTest extends ScriptedFixture {
  private static final Duration RESPONSE = Duration.ofSeconds(2);

  private final FencedLock lock = recipes.lock("l");
  private final FencedLock other = store.coordination().lock("l");
  private final FencedSemaphore semaphore = recipes.semaphore("s", 2);
  private final HeldLock busy = other.lock(LONG);

  private interface Use extends Function<CompletableFuture<HeldLock>, CompletableFuture<?>> {}

  static Stream<Use> trackedStages() {
    return Stream.of(
        request -> request.thenApply(HeldLock::name),
        request -> request.thenAcceptAsync(HeldLock::close),
        request -> request.thenComposeAsync(HeldLock::closeAsync, Runnable::run),
        request -> request.handle((held, failure) -> held),
        request -> request.whenComplete((held, failure) -> held.close()));
  }

  static Stream<Use> consumers() {
    return Stream.of(
        request -> request.thenApply(HeldLock::name),
        CompletableFuture::copy,
        CompletableFuture::allOf,
        request -> CompletableFuture.completedFuture(1).thenCompose(one -> request));
  }

  private CompletableFuture<HeldLock> abandonedRequest() {
    CompletableFuture<HeldLock> request = lock.lockAsync(LONG.multipliedBy(10));
    request.thenAccept(HeldLock::close).cancel(false);
    return request;
  }

  @ParameterizedTest
  @MethodSource("trackedStages")
  void onlyStageAbandoned_leavesNothing(Use stage) {
    CompletableFuture<HeldLock> request = lock.lockAsync(LONG);
    stage.apply(request).cancel(false);
    busy.close();
    assertThat(keys("lock")).isEmpty();

    clock.advance(RequestFuture.SUSPENDED_MAX);
    assertThat(request).isCancelled();
    assertNoLeaks();
  }

  @ParameterizedTest
  @MethodSource("consumers")
  void anotherConsumer_receivesTheLock(Use consumer) {
    CompletableFuture<HeldLock> request = lock.lockAsync(LONG);
    CompletableFuture<?> received = consumer.apply(request);
    request.thenAccept(HeldLock::close).cancel(false);
    busy.close();

    assertThat(received).isCompleted();
    assertThat(resultOf(request).isHeld()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("consumers")
  void consumerAfterTheLockWasPassedOn_receivesItAgain(Use consumer) {
    CompletableFuture<HeldLock> request = abandonedRequest();
    busy.close();
    CompletableFuture<?> received = consumer.apply(request);
    clock.advance(RequestFuture.SUSPENDED_MAX);

    assertThat(received).isCompleted();
    resultOf(request).close();
    assertNoLeaks();
  }

  @Test
  void polledAfterItsStageWasAbandoned_keepsItsPlace() {
    CompletableFuture<HeldLock> request = abandonedRequest();
    assertThat(request.isDone()).isFalse();
    busy.close();

    assertThat(keys("lock")).hasSize(1);
  }

  @Test
  void stageCancelledWhileItsExecutorIsBusy_stillReleases() {
    List<Runnable> queued = new ArrayList<>();
    CompletableFuture<?> stage = lock.lockAsync(LONG).thenAcceptAsync(HeldLock::close, queued::add);
    busy.close();
    stage.cancel(false);
    queued.forEach(Runnable::run);

    assertThat(keys("lock")).isEmpty();
  }

  @Test
  void callsBeforeTheSessionExists_enterInOrder() {
    CompletableFuture<Void> granted = script.delayResponse("async.leases.grant");
    CompletableFuture<HeldLock> first = lock.lockAsync(LONG);
    CompletableFuture<HeldLock> second = lock.lockAsync(LONG);
    granted.complete(null);
    busy.close();

    resultOf(first).close();
    resultOf(second).close();
    assertNoLeaks();
  }

  @Test
  void callBehindAStalledOne_waitsOnlyUntilItsOwnTimeout() {
    CompletableFuture<Void> _ = script.delayResponse("async.kv.range");
    CompletableFuture<?> stalled = semaphore.tryAcquireAsync();
    CompletableFuture<HeldPermits> next = semaphore.acquireAsync(Duration.ZERO);
    assertThat(next).isNotDone();
    clock.advance(RESPONSE);

    assertThat(next).isCompleted();
    assertThat(stalled).isNotDone();
    assertThat(script.count("kv.range")).as("blocking reads").isZero();
  }

  @Test
  void semaphoreWhoseQueueCannotBeRead_keepsItsTimeout() {
    store.coordination().semaphore("s", 2).acquire(2, LONG);
    CompletableFuture<Void> _ = script.delayResponse("async.kv.range");
    CompletableFuture<HeldPermits> waiter = semaphore.acquireAsync(LONG);
    clock.advance(LONG.plus(RESPONSE));

    assertThat(failureOf(waiter)).isInstanceOf(DeadlineExceededException.class);
    assertThat(keys("semaphore")).hasSize(1);
  }

  /** The first outcome action releases the lock, so no delivery may succeed from then on. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deliveryThatRacesWithTheTimeout_failsOnceTheLockIsReleased(boolean hasFallback) {
    RequestFuture<String> request = new RequestFuture<>(clock);
    CompletableFuture<Boolean> delivered = new CompletableFuture<>();
    request.onOutcome((value, failure) -> delivered.complete(request.complete("released")));

    var _ =
        hasFallback
            ? request.completeOnTimeout("fallback", 0, TimeUnit.SECONDS)
            : request.orTimeout(0, TimeUnit.SECONDS);

    assertThat(delivered.join()).isFalse();
  }

  @Test
  void joinedAfterTheLockWasPassedOn_waitsForTheNextHolder() {
    CompletableFuture<HeldLock> request = abandonedRequest();
    busy.close();
    HeldLock next = other.lock(LONG);
    assertThat(request.getNow(null)).isNull();

    next.close();
    assertThat(request.join().isHeld()).isTrue();
    assertThat(request.join().token()).isGreaterThan(next.token());
  }
}
