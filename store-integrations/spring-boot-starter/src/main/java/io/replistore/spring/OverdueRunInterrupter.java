package io.replistore.spring;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Interrupts the {@link OnLeader} runs that outlast the shutdown phase of {@link LeaderElections}.
 * Spring does not notify a bean that its phase has timed out, so this one occupies the next phase.
 * Without it, the task scheduler's phase would wait for the same runs again.
 */
final class OverdueRunInterrupter implements SmartLifecycle {
  /** Not a direct dependency, because Spring stops a bean's dependents before the bean. */
  private final ObjectProvider<LeaderElections> elections;

  private volatile boolean running;

  OverdueRunInterrupter(ObjectProvider<LeaderElections> elections) {
    this.elections = elections;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    elections.forEach(LeaderElections::interruptRuns);
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return LeaderElections.PHASE - 1;
  }
}
