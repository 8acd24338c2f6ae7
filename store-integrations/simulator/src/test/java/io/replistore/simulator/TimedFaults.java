package io.replistore.simulator;

import java.time.Duration;
import java.util.concurrent.Executor;

/** Lets campaigns in other packages time their load to the faults. */
public final class TimedFaults {
  private TimedFaults() {}

  /** As {@link SimulatedCluster#injectFaults}; {@code injector} runs each fault and each heal. */
  public static void inject(SimulatedCluster cluster, Duration duration, Executor injector) {
    cluster.injectFaults(duration, injector);
  }
}
