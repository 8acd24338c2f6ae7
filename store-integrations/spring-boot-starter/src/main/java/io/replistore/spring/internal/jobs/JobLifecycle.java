package io.replistore.spring.internal.jobs;

import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Ties elections or partition groups to the application context. This instance participates until
 * its web server has stopped and its runs have returned.
 */
public final class JobLifecycle implements SmartLifecycle, DisposableBean {
  /**
   * Below the web server's, which Spring Boot keeps within the last 2,048: a lower phase stops
   * later.
   */
  public static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  private final JobRegistry registry;

  public JobLifecycle(JobRegistry registry) {
    this.registry = registry;
  }

  public JobRegistry registry() {
    return registry;
  }

  @Override
  public void start() {
    registry.start();
  }

  @Override
  public void stop() {
    registry.stop();
  }

  @Override
  public void stop(Runnable callback) {
    registry.stop(callback);
  }

  /** A context that fails late in its startup also calls this, without a stop. */
  @Override
  public void destroy() {
    registry.destroy();
  }

  @Override
  public boolean isRunning() {
    return registry.isRunning();
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
