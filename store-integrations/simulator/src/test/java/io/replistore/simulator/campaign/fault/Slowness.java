package io.replistore.simulator.campaign.fault;

import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A way in which members are slow. The degree is the same for all of them. */
public enum Slowness {
  /** Each fsync takes between a lower bound of 100 to 700 ms and up to four times as long. */
  SLOW_SYNCS,
  /** The same with a lower bound of 1 to 3 s, and up to twice as long. */
  VERY_SLOW_SYNCS,
  /** Fsyncs stall for seconds, and are fast in between. */
  SYNC_SPIKES,
  HUNG_SYNCS,
  SLOW_READS,
  SLOW_WRITES,
  PACKET_LOSS;

  /**
   * Returns the fault, which makes one of {@code members} slow. Consecutive rounds take the degrees
   * in turn.
   */
  public Consumer<SimulatedMember> fault(
      Simulation simulation, List<SimulatedMember> members, long round) {
    return switch (this) {
      case SLOW_SYNCS -> {
        int min = degree(round, 100, 400, 700, 200);
        yield syncsBetween(simulation, min, min * new Dice(simulation).oneOf(2, 4));
      }
      case VERY_SLOW_SYNCS -> {
        int min = degree(round, 1_000, 2_000, 3_000);
        yield syncsBetween(simulation, min, 2 * min);
      }
      case SYNC_SPIKES -> spikes(simulation, degree(round, 1_500, 2_600, 5_000));
      case HUNG_SYNCS -> member -> Internals.delaySyncs(member, () -> Duration.ofHours(10));
      case SLOW_READS -> {
        Duration max = Duration.ofMillis(degree(round, 300, 800, 3_000));
        yield member -> Internals.slowDownColdReads(member, max);
      }
      case SLOW_WRITES -> {
        Duration max = Duration.ofMillis(degree(round, 500, 1_500, 3_000));
        yield member -> Internals.slowDownWrites(member, max);
      }
      case PACKET_LOSS -> {
        double share = degree(round, 10, 30, 50) / 100.0;
        yield member ->
            members.stream()
                .filter(other -> other != member)
                .forEach(other -> {
                  simulation.network().drop(member, other, share);
                  simulation.network().drop(other, member, share);
                });
      }
    };
  }

  private static int degree(long round, int... degrees) {
    return degrees[Math.floorMod(round - 1, degrees.length)];
  }

  public static Consumer<SimulatedMember> syncsBetween(
      Simulation simulation, int minMillis, int maxMillis) {
    return member ->
        Internals.delaySyncs(
            member, () -> Duration.ofMillis(simulation.random().nextInt(minMillis, maxMillis + 1)));
  }

  /** A member's disk stalls for a third of the time. The members do not stall in step. */
  private static Consumer<SimulatedMember> spikes(Simulation simulation, int stallMillis) {
    int period = 3 * stallMillis;
    return member -> {
      int offset = simulation.random().nextInt(period);
      Internals.delaySyncs(
          member,
          () -> {
            long phase = (simulation.elapsed().toMillis() + offset) % period;
            return Duration.ofMillis(Math.max(0, stallMillis - phase));
          });
    };
  }
}
