package io.replistore.spring.simulated;

import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A leader-only job under random faults. The simulation guide quotes this test. */
@NeedsProcesses
class BillingTest {
  private final Set<Long> sent = ConcurrentHashMap.newKeySet();

  @Simulated(seeds = 1)
  void numbersAreUnique(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster(o -> o.launch(this::start));

    cluster.injectFaults(Duration.ofSeconds(30));

    int before = sent.size();
    await().atMost(Duration.ofMinutes(1)).until(() -> sent.size() > before);
  }

  private ConfigurableApplicationContext start(String[] arguments) {
    LongConsumer mailer = this::send;
    return new SpringApplicationBuilder(BillingApplication.class)
        .initializers(context -> context.getBeanFactory().registerSingleton("mailer", mailer))
        .run(arguments);
  }

  private void send(long number) {
    if (!sent.add(number)) {
      Simulation.current().fail("invoice " + number + " was sent twice");
    }
  }
}
