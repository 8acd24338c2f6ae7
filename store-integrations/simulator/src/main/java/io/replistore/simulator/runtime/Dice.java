package io.replistore.simulator.runtime;

/** The SplitMix64 generator. The JDK's generators are hooked, so the scheduler cannot use them. */
final class Dice {
  static final long GAMMA = 0x9E3779B97F4A7C15L;

  private long state;

  Dice(long seed) {
    state = mix(seed + GAMMA);
  }

  static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  /** Maps random bits to a number from 0 up to 1. */
  static double fraction(long bits) {
    return (bits >>> 11) * 0x1.0p-53;
  }

  long next() {
    state += GAMMA;
    return mix(state);
  }

  int below(int bound) {
    return (int) ((next() >>> 1) % bound);
  }

  double pick(double... choices) {
    return choices[below(choices.length)];
  }
}
