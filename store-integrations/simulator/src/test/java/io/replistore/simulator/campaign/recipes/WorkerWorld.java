package io.replistore.simulator.campaign.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the instances of one seed of {@link WorkerCampaignTest} share. */
final class WorkerWorld {
  static final String QUEUE = "work";
  static final Duration STEP = Duration.ofMillis(500);
  static final Duration BACKOFF_MIN = Duration.ofSeconds(1);
  static final Duration BACKOFF_MAX = Duration.ofSeconds(4);
  static final Duration ITEM_TIMEOUT = Duration.ofSeconds(10);

  final Simulation simulation;
  final Dice dice;
  final ReplicatedStore store;
  final long limit;

  /** Whether the workers declare the exception of an outage. */
  final boolean isDeclared;

  /** Whether instances lose responses and connections. */
  final boolean hasFaults;

  final Map<String, WorkItem> items = new LinkedHashMap<>();

  /** Whether the dependency of all handlers fails. */
  boolean isDown;

  WorkerWorld(Simulation simulation) {
    this.simulation = simulation;
    dice = new Dice(simulation);
    limit = dice.pick(List.of(1L, 2L, 3L, 3L, 5L, QueueOptions.UNLIMITED));
    isDeclared = dice.oneIn(2);
    hasFaults = dice.oneIn(3);
    simulation.note("limit: " + limit + ", outage: " + isDeclared + ", faults: " + hasFaults);
    store = InMemoryStore.create();
  }

  void check(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(violation);
    }
  }
}
