package io.replistore.core;

/** For test helpers that also run under store-simulator. */
final class Simulations {
  /** Whether this JVM runs its tests in a simulation. */
  static final boolean IS_WORKER = System.getProperty("replistore.simulator.worker") != null;

  private Simulations() {}
}
