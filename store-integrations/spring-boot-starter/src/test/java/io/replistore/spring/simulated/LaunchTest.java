package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Role;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.ClusterOptions;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.event.ContextClosedEvent;

/** Simulated members whose stores the starter opens. */
@NeedsProcesses
@Simulated(seeds = 1)
class LaunchTest {
  private final List<String> events = new CopyOnWriteArrayList<>();

  static ClusterOptions.Launcher billing(LongConsumer mailer, String... properties) {
    return arguments -> builder(mailer).properties(properties).run(arguments);
  }

  private static SpringApplicationBuilder builder(LongConsumer mailer) {
    return new SpringApplicationBuilder(BillingApplication.class)
        .initializers(context -> context.getBeanFactory().registerSingleton("mailer", mailer));
  }

  @Test
  void stop_duringARun_closesTheStoreAfterTheRunHasReturned(Simulation simulation) {
    ReplicatedStore[] store = new ReplicatedStore[1];
    LongConsumer slowMailer =
        number -> {
          events.add("run begins");
          simulation.sleep(Duration.ofSeconds(5));
          store[0].kv().put("/sent", "yes");
          events.add("run returns");
        };
    ClusterOptions.Launcher launcher =
        arguments ->
            builder(slowMailer)
                .listeners(event -> {
                  if (event instanceof ContextClosedEvent) {
                    events.add("context closes");
                  }
                })
                .run(arguments);
    SimulatedMember member = simulation.cluster(o -> o.size(1).launch(launcher)).member("a");
    store[0] = member.store();
    await().until(() -> !events.isEmpty());

    member.stop();

    assertThat(events).containsExactly("run begins", "context closes", "run returns");
    assertThat(member.isUp()).isFalse();
    member.restart();
    assertThat(member.store().kv().get("/sent").exists()).isTrue();
  }

  @Test
  void join_withOptionsOfTheTest_overridesTheApplicationsProperties(Simulation simulation) {
    ClusterOptions.Launcher launcher =
        billing(number -> {}, "replistore.mode=memory", "replistore.voters=1");
    SimulatedCluster cluster =
        simulation.cluster(o -> o.size(2).config(config -> config.voters(3)).launch(launcher));

    SimulatedMember joined = cluster.join("c", config -> config);

    cluster.awaitHealthy();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> joined.store().status().role() == Role.FOLLOWER);
  }
}
