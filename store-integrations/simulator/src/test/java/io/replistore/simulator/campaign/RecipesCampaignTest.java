package io.replistore.simulator.campaign;

import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guarantees of the recipes, under all kinds of faults. */
@Simulated(seeds = 3)
@Tag("heavy")
class RecipesCampaignTest {
  @Test
  void keysWithTtl(Simulation simulation) {
    new KeyTtlWorkload(simulation).run();
  }

  @Test
  void queues(Simulation simulation) {
    new QueueWorkload(simulation).run();
  }

  @Test
  void locksAndElections(Simulation simulation) {
    boolean elects = simulation.seed() % 3 == 0;
    (elects ? new ElectionWorkload(simulation) : new LockWorkload(simulation)).run();
  }

  @Test
  void ephemeralKeys(Simulation simulation) {
    new EphemeralWorkload(simulation).run();
  }

  @Test
  void numbersTopicsAndViews(Simulation simulation) {
    switch (Math.floorMod(simulation.seed(), 3)) {
      case 0 -> new NumberWorkload(simulation).run();
      case 1 -> new TopicWorkload(simulation).run();
      default -> new ViewWorkload(simulation).run();
    }
  }
}
