package io.replistore.spring.simulated;

import static io.replistore.spring.simulated.LaunchTest.billing;

import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.function.LongConsumer;

/** Simulated tests that {@link SeedOutcomeTest} runs. Some of them fail on purpose. */
final class SpringExamples {
  @Simulated
  void restarts(Simulation simulation) {
    LongConsumer mailer = number -> simulation.note("invoice " + number);
    SimulatedCluster cluster = simulation.cluster(o -> o.size(2).launch(billing(mailer)));
    simulation.sleep(Duration.ofSeconds(2));
    cluster.member("a").stop();
    cluster.member("b").kill();
    cluster.awaitHealthy();
  }

  @Simulated
  void assertionInJob(Simulation simulation) {
    LongConsumer mailer =
        number -> {
          throw new AssertionError("billed twice");
        };
    simulation.cluster(o -> o.size(1).launch(billing(mailer)));
    simulation.sleep(Duration.ofSeconds(5));
  }

  @Simulated
  void invalidProperty(Simulation simulation) {
    simulation.cluster(o -> o.size(1).launch(billing(number -> {}, "replistore.session-ttl=soon")));
  }
}
