package io.replistore.examples;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;

@Tag("processes")
class InvoicingTest {
  private final Set<Long> sent = ConcurrentHashMap.newKeySet(); // Outlives the processes.

  @Simulated(seeds = 2)
  void numbersAreUnique(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.application(store -> start(simulation, store)));

    cluster.injectFaults(Duration.ofSeconds(30), Fault.KILL, Fault.PAUSE, Fault.PARTITION);

    int before = sent.size();
    await().atMost(Duration.ofMinutes(1)).until(() -> sent.size() > before);
  }

  private void start(Simulation simulation, ReplicatedStore store) {
    new Invoicing(
            store,
            number -> {
              simulation.note(store.cluster().self() + " sends invoice " + number);
              if (!sent.add(number)) {
                simulation.fail("invoice " + number + " was sent twice");
              }
            })
        .start();
  }
}
