package io.replistore.bench.compare;

import io.replistore.bench.compare.Deployment.Kind;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/** Keeps each system running between tables, because warming up its JVMs takes minutes. */
final class Deployments implements AutoCloseable {
  /** One for all systems, so that they get the same delay. */
  private final DelayedLink link = new DelayedLink(Duration.ofMillis(1));

  private final Map<Kind, Deployment> running = new EnumMap<>(Kind.class);

  DelayedLink link() {
    return link;
  }

  /** Returns the system with a store for {@code scenario}, in its running JVMs if possible. */
  Deployment prepare(Kind kind, Scenario scenario) throws Exception {
    Deployment deployment = running.get(kind);
    if (deployment != null && scenario == Scenario.COLD_DEPLOYMENT && deployment.loadMillis() > 0) {
      deployment.close();
      deployment = null;
    }
    if (deployment == null) {
      deployment = new Deployment(kind, scenario, link, false);
      running.put(kind, deployment);
    } else {
      deployment.changeTo(scenario);
    }
    return deployment;
  }

  void stopAll() throws Exception {
    for (Deployment deployment : running.values()) {
      deployment.close();
    }
    running.clear();
  }

  @Override
  public void close() throws Exception {
    stopAll();
    link.close();
  }
}
