package io.replistore.core.internal.recipes.barrier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.error.TooManyParticipantsException;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.recipes.ManyClientsContract;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The guarantees of barriers and latches, on any store. */
public abstract class BarrierContract extends ManyClientsContract {
  private static final int CLIENTS = 3;

  @Test
  public void barrier_released_releasesAllWaiters() {
    SharedBarrier barrier = client(0).barrier("b");
    assertThat(barrier.hold()).isTrue();
    assertThat(client(1).barrier("b").hold()).isFalse();
    List<CompletableFuture<Boolean>> waiting =
        IntStream.range(0, CLIENTS)
            .mapToObj(n -> OwnThread.call(() -> client(n).barrier("b").await(TIMEOUT)))
            .toList();
    assertThat(client(2).barrier("b").isHeld()).isTrue();
    assertThat(client(2).barrier("b").await(Duration.ofMillis(1))).isFalse();
    assertThat(waiting).noneMatch(CompletableFuture::isDone);

    assertThat(client(1).barrier("b").release()).isTrue();

    assertThat(waiting)
        .allSatisfy(released -> assertThat(released).succeedsWithin(TIMEOUT).isEqualTo(true));
    assertThat(barrier.release()).isFalse();
    assertThat(barrier.await(TIMEOUT)).isTrue();
  }

  @Test
  public void latch_countedDownByAll_releasesAllWaiters() {
    List<Boolean> set = together(CLIENTS, n -> client(n).latch("l").trySetCount(CLIENTS * 10L));
    assertThat(set).containsOnlyOnce(true);
    List<CompletableFuture<Boolean>> waiting =
        IntStream.range(0, CLIENTS)
            .mapToObj(n -> OwnThread.call(() -> client(n).latch("l").await(TIMEOUT)))
            .toList();

    List<Long> counts =
        together(
                CLIENTS,
                n -> {
                  SharedLatch latch = client(n).latch("l");
                  return IntStream.range(0, 10).mapToObj(i -> latch.countDown()).toList();
                })
            .stream()
            .flatMap(List::stream)
            .toList();

    assertThat(counts).doesNotHaveDuplicates().contains(0L).hasSize(CLIENTS * 10);
    assertThat(waiting)
        .allSatisfy(open -> assertThat(open).succeedsWithin(TIMEOUT).isEqualTo(true));
    assertThat(client(0).latch("l").countDown()).isZero();
    assertThat(client(1).latch("l").count()).hasValue(0);
  }

  @Test
  public void doubleBarrier_manyRounds_noParticipantRunsAhead() {
    AtomicInteger entered = new AtomicInteger();
    AtomicInteger left = new AtomicInteger();
    int rounds = 5;
    List<Boolean> all =
        together(
            CLIENTS,
            n -> {
              DoubleBarrier barrier = client(n).doubleBarrier("d", CLIENTS);
              for (int round = 0; round < rounds; round++) {
                entered.incrementAndGet();
                assertThat(barrier.enter(TIMEOUT)).isTrue();
                assertThat(entered.get()).isGreaterThanOrEqualTo((round + 1) * CLIENTS);
                left.incrementAndGet();
                assertThat(barrier.leave(TIMEOUT)).isTrue();
                assertThat(left.get()).isGreaterThanOrEqualTo((round + 1) * CLIENTS);
              }
              return true;
            });

    assertThat(all).containsOnly(true).hasSize(CLIENTS);
    assertThat(client(0).doubleBarrier("d", 1).enter(TIMEOUT)).isTrue();
  }

  @Test
  public void doubleBarrier_oneTooMany_isRejected() {
    List<CompletableFuture<Boolean>> entering =
        IntStream.range(0, 2)
            .mapToObj(n -> OwnThread.call(() -> client(n).doubleBarrier("d", 2).enter(TIMEOUT)))
            .toList();
    assertThat(entering).allSatisfy(in -> assertThat(in).succeedsWithin(TIMEOUT).isEqualTo(true));

    DoubleBarrier late = client(2).doubleBarrier("d", 2);
    assertThatThrownBy(() -> late.enter(TIMEOUT))
        .isInstanceOfSatisfying(
            TooManyParticipantsException.class, e -> assertThat(e.participants()).isEqualTo(2));
  }

  @Test
  public void doubleBarrier_timeout_hasNotEntered() {
    DoubleBarrier alone = client(0).doubleBarrier("d", 2);
    assertThat(alone.enter(Duration.ofMillis(1))).isFalse();
    assertThatThrownBy(() -> alone.leave(TIMEOUT)).isInstanceOf(IllegalStateException.class);

    CompletableFuture<Boolean> first = OwnThread.call(() -> alone.enter(TIMEOUT));
    DoubleBarrier other = client(1).doubleBarrier("d", 2);
    assertThat(other.enter(TIMEOUT)).isTrue();
    assertThat(first).succeedsWithin(TIMEOUT).isEqualTo(true);
    assertThat(other.leave(Duration.ofMillis(1))).isFalse();
    CompletableFuture<Boolean> leaving = OwnThread.call(() -> other.leave(TIMEOUT));
    assertThat(alone.leave(TIMEOUT)).isTrue();
    assertThat(leaving).succeedsWithin(TIMEOUT).isEqualTo(true);
    assertThat(client(2).doubleBarrier("d", 1).enter(TIMEOUT)).isTrue();
  }

  @Test
  public void await_zeroTimeout_checksOnce() {
    SharedBarrier barrier = client(0).barrier("once");
    SharedLatch latch = client(0).latch("once");
    barrier.hold();
    latch.trySetCount(1);
    assertThat(barrier.await(Duration.ZERO)).isFalse();
    assertThat(latch.await(Duration.ZERO)).isFalse();

    client(1).barrier("once").release();
    client(1).latch("once").countDown();

    assertThat(barrier.await(Duration.ZERO)).isTrue();
    assertThat(latch.await(Duration.ZERO)).isTrue();
  }

  @Test
  public void doubleBarrier_zeroTimeout_succeedsOnlyForTheLastParticipant() {
    DoubleBarrier alone = client(0).doubleBarrier("alone", 1);

    assertThat(client(0).doubleBarrier("pair", 2).enter(Duration.ZERO)).isFalse();
    assertThat(alone.enter(Duration.ZERO)).isTrue();
    assertThat(alone.leave(Duration.ZERO)).isTrue();
  }

  @Test
  public void doubleBarrier_hugeTimeout_waits() {
    Duration forever = ChronoUnit.FOREVER.getDuration();

    assertThat(together(2, number -> client(number).doubleBarrier("pair", 2).enter(forever)))
        .containsExactly(true, true);
  }
}
