package io.replistore.simulator.runtime;

/**
 * Decides where threads are preempted or stall. Each seed has its own rates, because different bugs
 * need different ones.
 *
 * <p>The chance of a stall at the n-th visit of a place is proportional to 1/n. So code that runs
 * rarely, such as a step-down or {@code close()}, gets as many stalls as the hot paths.
 */
final class Perturbation {
  static final long NONE = -1;
  static final long PREEMPT = 0;

  private static final int PLACES = 1 << 18;

  /** The additional chance of a stall while stalls are injected as a fault. */
  private static final double FAULT_CHANCE = 1 / 4_000.0;

  private final int[] visits = new int[PLACES];
  private final long seed;
  private final double preemptChance;
  private final double firstStallChance;
  private final double stallNanosMax;

  Perturbation(Dice dice) {
    seed = dice.next();
    preemptChance = dice.pick(0.1, 0.02, 0.005, 0.001);
    firstStallChance = dice.pick(0.002, 0.01, 0.03, 0.1);
    stallNanosMax = dice.pick(1e6, 5e6, 20e6, 50e6);
  }

  /** {@link #NONE}, {@link #PREEMPT}, or the length of a stall. */
  long at(int place, long faultNanosMax) {
    int visit = ++visits[place & (PLACES - 1)];
    long bits = Dice.mix(seed + place * Dice.GAMMA + visit);
    double draw = Dice.fraction(bits);
    if (faultNanosMax > 0 && draw < FAULT_CHANCE + firstStallChance / visit) {
      return length(bits, (double) faultNanosMax);
    }
    if (draw * visit < firstStallChance) {
      return length(bits, stallNanosMax);
    }
    return draw > 1 - preemptChance ? PREEMPT : NONE;
  }

  /** Spread over three orders of magnitude. */
  private static long length(long bits, double nanosMax) {
    long more = Dice.mix(bits);
    return 1 + ((long) (nanosMax * Dice.fraction(more)) >> (more & 7));
  }
}
