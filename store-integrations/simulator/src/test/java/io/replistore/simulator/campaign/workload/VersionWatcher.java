package io.replistore.simulator.campaign.workload;

import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.simulator.Simulation;

/** Watches one key that is never deleted. Its versions arrive in order and without gaps. */
final class VersionWatcher implements WatchListener {
  private final Simulation simulation;
  private final String name;

  /** Zero before the first event. */
  private long version;

  VersionWatcher(Simulation simulation, String name) {
    this.simulation = simulation;
    this.name = name;
  }

  @Override
  public void onSignal(WatchSignal signal) {
    for (Event event : signal.events()) {
      long next = event.keyValue().version();
      if (version != 0 && next != version + 1) {
        simulation.fail(name + " has received version " + next + " after " + version);
      }
      version = next;
    }
  }
}
