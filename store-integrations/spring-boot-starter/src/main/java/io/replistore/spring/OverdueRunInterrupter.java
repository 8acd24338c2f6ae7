package io.replistore.spring;

import io.replistore.spring.internal.JobShutdown;
import io.replistore.spring.internal.PartitionGroups;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Interrupts the {@link OnLeader} and {@link OnPartitions} calls that outlast their shutdown phase.
 * Spring does not notify a bean that its phase has timed out, so this one occupies the next phase.
 * Without it, the task scheduler's phase would wait for the same runs again.
 */
final class OverdueRunInterrupter implements SmartLifecycle {
  /** Not a direct dependency, because Spring stops a bean's dependents before the bean. */
  private final ObjectProvider<LeaderElections> elections;

  private final ObjectProvider<PartitionGroups> groups;

  private volatile boolean running;

  OverdueRunInterrupter(
      ObjectProvider<LeaderElections> elections, ObjectProvider<PartitionGroups> groups) {
    this.elections = elections;
    this.groups = groups;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    elections.forEach(LeaderElections::interruptRuns);
    groups.forEach(PartitionGroups::interruptRuns);
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return JobShutdown.PHASE - 1;
  }
}
