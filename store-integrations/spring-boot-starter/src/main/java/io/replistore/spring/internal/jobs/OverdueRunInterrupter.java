package io.replistore.spring.internal.jobs;

import io.replistore.spring.OnLeader;
import io.replistore.spring.OnPartitions;
import org.springframework.context.SmartLifecycle;

/**
 * Interrupts the {@link OnLeader} and {@link OnPartitions} calls that outlast their shutdown phase.
 * Spring does not notify a bean that its phase has timed out, so this one occupies the next phase.
 * Without it, the task scheduler's phase would wait for the same runs again.
 */
public final class OverdueRunInterrupter implements SmartLifecycle {
  private final Jobs jobs;
  private volatile boolean running;

  public OverdueRunInterrupter(Jobs jobs) {
    this.jobs = jobs;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    jobs.interruptRuns();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return JobLifecycle.PHASE - 1;
  }
}
