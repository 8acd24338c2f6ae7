package io.replistore.core;

import org.jetbrains.lincheck.datastructures.StressOptions;

/** Runs short random three-thread scenarios and searches for a linearization of each run. */
public final class Linearizability {
  private static final int PROGRAMS = 10;

  /** The number of runs per scenario. */
  private static final int RUNS = Boolean.getBoolean("replistore.full") ? 1_000 : 200;

  private Linearizability() {}

  /**
   * Fails if a run is not linearizable.
   *
   * @param operations the class that defines the operations, instantiated for each run
   * @param sequential the sequential specification
   */
  public static void check(Class<?> operations, Class<?> sequential) {
    new StressOptions()
        .iterations(PROGRAMS)
        .invocationsPerIteration(RUNS)
        .threads(3)
        .actorsPerThread(3)
        .sequentialSpecification(sequential)
        .check(operations);
  }
}
