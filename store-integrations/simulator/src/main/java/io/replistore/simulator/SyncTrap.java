package io.replistore.simulator;

import io.replistore.simulator.runtime.CodeHooks;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Catches a member in a sync that rarely happens, such as that of a vote or of a received snapshot.
 * A fault at a random time almost never falls between two steps of such a procedure.
 *
 * <p>Syncs are identified by their call stack. The chance of a catch falls with the square of the
 * visits, so a procedure that is interrupted and starts again is next caught at a later step.
 */
final class SyncTrap {
  private static final double FIRST_CHANCE = 0.3;
  private static final int FRAMES = 16;

  private final Simulation simulation;
  private final Map<Integer, Integer> visits = new HashMap<>();
  private @Nullable Thread waiter;
  private @Nullable SimulatedMember caught;

  SyncTrap(Simulation simulation) {
    this.simulation = simulation;
  }

  /** Counts the syncs of {@code members} from now on. */
  void observe(List<SimulatedMember> members) {
    members.forEach(member -> member.disk().drive().setSyncListener(() -> onSync(member)));
  }

  /** Waits for a member that has just begun a rare sync; empty after {@code timeout}. */
  Optional<SimulatedMember> await(Duration timeout) {
    Duration deadline = simulation.elapsed().plus(timeout);
    caught = null;
    waiter = Thread.currentThread();
    while (caught == null && simulation.elapsed().compareTo(deadline) < 0) {
      LockSupport.parkNanos(deadline.minus(simulation.elapsed()).toNanos());
    }
    waiter = null;
    return Optional.ofNullable(caught);
  }

  private void onSync(SimulatedMember member) {
    double visit = visits.merge(place(), 1, Integer::sum);
    if (waiter != null && simulation.random().nextDouble() * visit * visit < FIRST_CHANCE) {
      caught = member;
      LockSupport.unpark(waiter);
    }
  }

  private static int place() {
    CodeHooks.beginQuiet();
    try {
      return StackWalker.getInstance()
          .walk(frames ->
              frames
                  .limit(FRAMES)
                  .mapToInt(frame -> frame.getClassName().hashCode() + frame.getByteCodeIndex())
                  .reduce(0, (hash, frame) -> 31 * hash + frame));
    } finally {
      CodeHooks.endQuiet();
    }
  }
}
