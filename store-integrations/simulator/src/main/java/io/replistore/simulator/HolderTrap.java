package io.replistore.simulator;

import io.replistore.simulator.device.ApiBoundary;
import io.replistore.simulator.device.ApiBoundary.Call;
import io.replistore.simulator.device.ApiCall;
import io.replistore.simulator.runtime.Task;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Catches the holder of a lock, a leadership or a queue item between a call of the store and what
 * it does with the result. That takes almost no simulated time, so a fault at a random time would
 * miss it.
 */
final class HolderTrap implements ApiBoundary.Interceptor {
  private static final double CHECK_CHANCE = 0.7;
  private static final double REQUEST_CHANCE = 0.3;
  private static final int STEPS_MAX = 8;

  /** Long enough for the waiting thread to get the CPU and inject its fault. */
  private static final Duration STALL = Duration.ofMillis(5);

  private final Simulation simulation;
  private final List<SimulatedMember> members;
  private final Random random;
  private final boolean isFatal;
  private final Thread waiter = Thread.currentThread();
  private @Nullable SimulatedMember caught;

  /** If the fault {@code isFatal}, it spares threads with a lock, which the test may share. */
  HolderTrap(Simulation simulation, List<SimulatedMember> members, Random random, boolean isFatal) {
    this.simulation = simulation;
    this.members = members;
    this.random = random;
    this.isFatal = isFatal;
  }

  /** Waits for a member whose thread is now stalled; empty after {@code timeout}. */
  Optional<SimulatedMember> await(Duration timeout) {
    Duration deadline = simulation.elapsed().plus(timeout);
    simulation.world().api().add(this);
    while (caught == null && simulation.elapsed().compareTo(deadline) < 0) {
      LockSupport.parkNanos(deadline.minus(simulation.elapsed()).toNanos());
    }
    simulation.world().api().remove(this);
    return Optional.ofNullable(caught);
  }

  @Override
  public void onReturn(Call call) {
    Task me = simulation.world().scheduler().caller();
    if (caught != null
        || (isFatal && me.holdsLock())
        || !simulation.world().holds().isHolder(call.process())
        || random.nextDouble() > (call.kind() == ApiCall.CHECK ? CHECK_CHANCE : REQUEST_CHANCE)) {
      return;
    }
    caught =
        members.stream().filter(one -> one.name().equals(call.process())).findAny().orElse(null);
    if (caught != null) {
      LockSupport.unpark(waiter);
      if (random.nextInt(3) > 0) {
        simulation.sleep(STALL);
      } else {
        simulation.stallAfter(random.nextInt(STEPS_MAX), STALL);
      }
    }
  }
}
