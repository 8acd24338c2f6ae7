package io.replistore.core.internal.recipes.barrier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.TooManyParticipantsException;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watches;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.OtherProcess;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.RecipeContract;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Participants that die, pause or give up, on a manual clock. */
class StoreDoubleBarrierTest {
  private static final Duration WAIT_MAX = Duration.ofSeconds(60);
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final Duration TTL = SessionOptions.DEFAULT.ttl();
  private static final KeyRange KEYS = KeyRange.prefix("/coordination/double-barrier/d/");

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final List<OtherProcess> processes = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  /** A participant in its own process, for a barrier of size {@code participants}. */
  private DoubleBarrier participant(int participants) {
    OtherProcess process = new OtherProcess(store, clock);
    processes.add(process);
    return process.recipes().doubleBarrier("d", participants);
  }

  private void kill(int number) {
    processes.get(number).pause();
    clock.advance(TTL);
  }

  private static CompletableFuture<Boolean> entering(DoubleBarrier participant) {
    return begin(Attempt.of(() -> participant.enter(TIMEOUT)));
  }

  /** Asserts that {@code waiting} times out after one second. */
  private void assertTimesOut(Function<Duration, Boolean> waiting) {
    Duration second = Duration.ofSeconds(1);
    CompletableFuture<Boolean> result = begin(Attempt.of(() -> waiting.apply(second)));
    assertThat(result).isNotDone();
    clock.advance(second);
    assertThat(result).succeedsWithin(WAIT_MAX).isEqualTo(false);
  }

  private static CompletableFuture<Boolean> leaving(DoubleBarrier participant) {
    return begin(Attempt.of(() -> participant.leave(TIMEOUT)));
  }

  private static CompletableFuture<Boolean> begin(Attempt<Boolean> waiter) {
    waiter.awaitWaiting();
    return waiter.result();
  }

  private static void assertTrue(CompletableFuture<Boolean> result) {
    assertThat(result).succeedsWithin(WAIT_MAX).isEqualTo(true);
  }

  private long keys() {
    return store.kv().range(KEYS).count();
  }

  @Test
  void twoParticipants_enterAndLeaveTogether_leaveNoKeys() {
    DoubleBarrier first = participant(2);
    DoubleBarrier second = participant(2);
    CompletableFuture<Boolean> entering = entering(first);
    assertThat(entering).isNotDone();
    assertThat(second.enter(TIMEOUT)).isTrue();
    assertTrue(entering);

    CompletableFuture<Boolean> leaving = leaving(second);
    assertThat(leaving).isNotDone();
    assertThat(first.leave(TIMEOUT)).isTrue();
    assertTrue(leaving);

    assertThat(keys()).isZero();
  }

  @Test
  void singleParticipant_passesAtOnce() {
    DoubleBarrier alone = participant(1);

    assertThat(alone.participants()).isEqualTo(1);
    assertThat(alone.enter(TIMEOUT)).isTrue();
    assertThat(alone.leave(TIMEOUT)).isTrue();
    assertThat(keys()).isZero();
    assertThatThrownBy(() -> participant(0)).isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void calls_outOfOrder_areRejected() {
    DoubleBarrier alone = participant(1);
    assertThatThrownBy(() -> alone.leave(TIMEOUT)).isInstanceOf(IllegalStateException.class);

    alone.enter(TIMEOUT);

    assertThatThrownBy(() -> alone.enter(TIMEOUT)).isInstanceOf(IllegalStateException.class);
    assertThat(keys()).isEqualTo(2);
  }

  @Test
  void diesBeforeAllHaveEntered_isNotCounted() {
    CompletableFuture<Boolean> dead = entering(participant(2));
    kill(0);
    assertThat(keys()).isZero();
    CompletableFuture<Boolean> second = entering(participant(2));
    assertThat(second).isNotDone();

    assertThat(participant(2).enter(TIMEOUT)).isTrue();

    assertTrue(second);
    assertThat(dead)
        .failsWithin(WAIT_MAX)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(HoldLostException.class);
  }

  @Test
  void diesAfterAllHaveEntered_isAwaitedNoLongerThanItsTtl() {
    DoubleBarrier first = participant(2);
    DoubleBarrier second = participant(2);
    CompletableFuture<Boolean> entering = entering(first);
    second.enter(TIMEOUT);
    assertTrue(entering);
    CompletableFuture<Boolean> leaving = leaving(second);

    kill(0);

    assertTrue(leaving);
    assertThatThrownBy(() -> first.leave(TIMEOUT)).isInstanceOf(HoldLostException.class);
    assertThatThrownBy(() -> first.leave(TIMEOUT)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void allDieInARound_theNextOneBegins() {
    CompletableFuture<Boolean> entering = entering(participant(2));
    participant(2).enter(TIMEOUT);
    assertTrue(entering);
    processes.get(0).pause();
    kill(1);
    assertThat(keys()).as("the key that marks a round in progress").isEqualTo(1);

    CompletableFuture<Boolean> third = entering(participant(2));
    assertThat(third).isNotDone();
    assertThat(participant(2).enter(TIMEOUT)).isTrue();
    assertTrue(third);
  }

  @Test
  void participantDiesInARound_isNotReplaced() {
    DoubleBarrier first = participant(2);
    CompletableFuture<Boolean> entering = entering(first);
    participant(2).enter(TIMEOUT);
    assertTrue(entering);
    kill(1);

    DoubleBarrier late = participant(2);
    assertThatThrownBy(() -> late.enter(TIMEOUT)).isInstanceOf(TooManyParticipantsException.class);

    assertThat(first.leave(TIMEOUT)).isTrue();
    assertTimesOut(late::enter);
    assertThat(keys()).isZero();
  }

  /** The names are so long that all keys together exceed the response limit. */
  @Test
  void manyParticipants_waiting_doNotReadEachOthersKeys() {
    String name = "d/" + "x".repeat(30_000);
    int many = 40;
    StoreLimits limits = StoreLimits.DEFAULT.toBuilder().responseBytesMax(1 << 20).build();
    try (ReplicatedStore small = InMemoryStore.create(o -> o.ticker(clock).limits(limits))) {
      List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
      for (int i = 0; i < many; i++) {
        DoubleBarrier one = small.coordination().doubleBarrier(name, many + 1);
        waiting.add(begin(Attempt.of(() -> one.enter(TIMEOUT))));
      }

      assertThat(waiting).noneMatch(CompletableFuture::isDone);

      clock.advance(TIMEOUT);
      assertThat(waiting)
          .allSatisfy(one -> assertThat(one).succeedsWithin(WAIT_MAX).isEqualTo(false));
    }
  }

  @Test
  void oneTooMany_beforeTheRoundHasBegun_isRejectedAndLeavesNothing() {
    // Two participants wait for a third, and one arrives that is configured for two.
    CompletableFuture<Boolean> first = entering(participant(3));
    CompletableFuture<Boolean> second = entering(participant(3));
    DoubleBarrier other = participant(2);

    assertThatThrownBy(() -> other.enter(TIMEOUT)).isInstanceOf(TooManyParticipantsException.class);

    assertThat(keys()).isEqualTo(2);
    assertThat(participant(3).enter(TIMEOUT)).isTrue();
    assertTrue(first);
    assertTrue(second);
  }

  @Test
  void enter_timeout_isNoLongerCounted() {
    CompletableFuture<Boolean> first = entering(participant(2));
    clock.advance(TIMEOUT);
    assertThat(first).succeedsWithin(WAIT_MAX).isEqualTo(false);
    assertThat(keys()).isZero();

    CompletableFuture<Boolean> second = entering(participant(2));
    assertThat(second).isNotDone();
  }

  @Test
  void leave_timeout_hasLeftAndCanWaitAgain() {
    DoubleBarrier first = participant(2);
    DoubleBarrier second = participant(2);
    CompletableFuture<Boolean> entering = entering(first);
    second.enter(TIMEOUT);
    assertTrue(entering);
    CompletableFuture<Boolean> leaving = leaving(first);
    clock.advance(TIMEOUT);
    assertThat(leaving).succeedsWithin(WAIT_MAX).isEqualTo(false);

    CompletableFuture<Boolean> again = leaving(first);
    assertThat(again).isNotDone();
    assertThat(second.leave(TIMEOUT)).isTrue();

    assertTrue(again);
    assertThatThrownBy(() -> first.leave(TIMEOUT)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void leave_waitsAgain_ignoresTheNextRound() {
    DoubleBarrier first = participant(2);
    DoubleBarrier second = participant(2);
    CompletableFuture<Boolean> entering = entering(first);
    second.enter(TIMEOUT);
    assertTrue(entering);
    assertTimesOut(first::leave);
    second.leave(TIMEOUT);
    CompletableFuture<Boolean> next = entering(second);

    assertThat(first.leave(TIMEOUT)).isTrue();
    assertThat(next).isNotDone();
  }

  @Test
  void interrupted_isNoLongerCounted() {
    DoubleBarrier participant = participant(2);
    Attempt<Boolean> waiter = Attempt.of(() -> participant.enter(TIMEOUT));
    waiter.awaitWaiting();

    waiter.interrupt();

    assertThat(waiter.failure()).isInstanceOf(IndeterminateException.class);
    assertThat(waiter.wasInterrupted()).isTrue();
    assertThat(keys()).isZero();
  }

  @Test
  void noLeaderAtTheTimeout_mayHaveBeenCounted() {
    Process process = new Process(store, clock);
    DoubleBarrier participant = process.recipes().doubleBarrier("d", 2);
    Duration second = Duration.ofSeconds(1);
    Attempt<Boolean> waiter = Attempt.of(() -> participant.enter(second));
    RecipeContract.eventually(() -> keys() == 1);

    process.network.setUnreachable(true);
    clock.advance(second);

    assertThat(waiter.failure()).isInstanceOf(IndeterminateException.class);
    process.network.heal();
    clock.advance(TTL);
    RecipeContract.eventually(() -> keys() == 0);
    process.close();
  }

  @Test
  void compactedBeforeTheWatch_watchesFromTheLatestCheck() {
    List<Revision> watched = new CopyOnWriteArrayList<>();
    Watches watches =
        Proxies.of(
            Watches.class,
            store.watch(),
            (method, args) -> {
              watched.add(from(args[1]));
              if (watched.size() == 1) {
                store.kv().put("other", "1");
                store.kv().compact(store.kv().put("other", "2").revision());
              }
              return Proxies.call(store.watch(), method, args);
            });
    ReplicatedStore seen =
        Proxies.of(
            ReplicatedStore.class,
            store,
            (method, args) ->
                method.getName().equals("watch") ? watches : Proxies.call(store, method, args));
    DoubleBarrier participant =
        new OtherProcess(store, seen, clock).recipes().doubleBarrier("d", 2);
    Attempt<Boolean> waiter = Attempt.of(() -> participant.enter(TIMEOUT));

    RecipeContract.eventually(() -> watched.size() > 1);

    assertThat(watched.get(1)).isGreaterThan(watched.get(0));
    assertThat(participant(2).enter(TIMEOUT)).isTrue();
    assertTrue(waiter.result());
  }

  @SuppressWarnings("unchecked")
  private static Revision from(Object options) {
    return ((UnaryOperator<WatchOptions>) options)
        .apply(WatchOptions.DEFAULT)
        .start()
        .orElseThrow();
  }

  @Test
  void leaseRevoked_isNotifiedWithoutWaiting() {
    DoubleBarrier participant = participant(2);
    Attempt<Boolean> waiter = Attempt.of(() -> participant.enter(TIMEOUT));
    waiter.awaitWaiting();

    store.leases().list().leases().forEach(store.leases()::revoke);

    assertThat(waiter.failure()).isInstanceOf(HoldLostException.class);
    // The loss is not detected yet. The next request detects it, and a new session is opened.
    assertThatThrownBy(() -> participant.enter(TIMEOUT)).isInstanceOf(HoldLostException.class);
    assertTimesOut(participant::enter);
  }
}
