package io.replistore.simulator.runtime;

/**
 * Unwinds a thread of a killed process. As in a crash, no catch or finally block of its code runs.
 */
public final class Killed extends Error {
  private static final long serialVersionUID = 1;

  Killed() {
    super("the simulated process was killed", null, false, false);
  }
}
