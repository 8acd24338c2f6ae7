package io.replistore.simulator.campaign;

import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import org.junit.jupiter.api.Test;

/** The guarantees of the recipes, under all kinds of faults. */
@Simulated(seeds = 3)
class RecipesCampaignTest {
  @Test
  void queues(Simulation simulation) {
    new QueueWorkload(simulation).run();
  }

  @Test
  void locks(Simulation simulation) {
    new LockWorkload(simulation).run();
  }
}
