package io.replistore.simulator.campaign.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.TooManyParticipantsException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A latch opens only after enough calls, and counts each at most once. A barrier blocks while it is
 * held. No participant of a double barrier waits forever.
 */
final class BarrierWorkload extends RecipeWorkload {
  private static final int COUNT = 1_000;
  private static final int SMALL_COUNT = 3;
  private static final Duration WAIT = Duration.ofSeconds(2);

  private int acknowledged;
  private int unknown;
  private int smallCalls;

  private boolean isReleased;

  BarrierWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  void start(ReplicatedStore store) {
    Coordination recipes = store.coordination();
    var unused = recipes.latch("large").trySetCount(COUNT);
    unused = recipes.latch("small").trySetCount(SMALL_COUNT);
    repeat(2_000, () -> countDown(recipes.latch("large")));
    repeat(3_000, () -> useSmall(recipes.latch("small")));
    repeat(3_000, () -> pass(recipes.barrier("gate")));
    Supplier<SessionRecipes> sessions = sessions(store);
    repeat(1_500, () -> meet(sessions.get()));
    repeat(4_000, () -> meet(recipes));
  }

  private void countDown(SharedLatch latch) {
    unknown++;
    Outcome outcome = attempt(latch::countDown);
    unknown -= outcome == Outcome.UNKNOWN ? 0 : 1;
    acknowledged += outcome == Outcome.APPLIED ? 1 : 0;
  }

  private void useSmall(SharedLatch latch) {
    if (latch.await(WAIT)) {
      check(smallCalls >= SMALL_COUNT, "the latch opened after " + smallCalls + " calls");
    } else {
      smallCalls++;
      latch.countDown();
    }
  }

  private void pass(SharedBarrier barrier) {
    if (!isReleased) {
      barrier.hold();
      check(!barrier.await(WAIT) || isReleased, "passed a barrier that nobody has released");
    }
  }

  private void meet(SessionRecipes recipes) {
    DoubleBarrier barrier = recipes.doubleBarrier("meeting", 2);

    try {
      if (barrier.enter(WAIT)) {

        pause(300);
        leave(barrier);
      }
    } catch (TooManyParticipantsException e) {
      // A round is in progress.
    }
  }

  /** A participant that gives up would block the next round for as long as its session lives. */
  private void leave(DoubleBarrier barrier) {
    while (true) {
      try {
        var _ = barrier.leave(WAIT);
        return;
      } catch (HoldLostException | StoreClosedException | StorageException e) {
        return;
      } catch (UnavailableException | IndeterminateException e) {
        pause(500);
      }
    }
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    int before = acknowledged;
    eventually("the latch counts", () -> acknowledged > before);
    isReleased = true;
    stop();
    Coordination recipes = storeOf(cluster.leader()).coordination();
    assertThat(COUNT - admitted(recipes.latch("large")::count).orElseThrow())
        .isBetween((long) acknowledged, (long) acknowledged + unknown);
    recipes.barrier("gate").release();
    check(
        admitted(() -> recipes.barrier("gate").await(WAIT)),
        "the barrier blocks after its release");
  }
}
