package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigView;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** The starter on the store of a {@link TestStore} bean. */
class TestStoreBeanTest {
  private final List<Long> hours = new CopyOnWriteArrayList<>();
  private final ApplicationContextRunner runner =
      ReplistoreAutoConfigurationTest.MEMORY
          .withConfiguration(AutoConfigurations.of(ReplistoreActuatorAutoConfiguration.class))
          .withUserConfiguration(Beans.class)
          .withPropertyValues("replistore.job-clock=manual");

  @EnableScheduling
  static class Beans {
    @Bean
    TestStore testStore() {
      return TestStore.open();
    }

    @Bean
    ReplicatedStore store(TestStore test) {
      return test.store();
    }
  }

  record Limits(@DefaultValue("100") int rate) {}

  @Test
  void health_followsAnOutage() {
    runner.run(context -> {
      TestStore test = context.getBean(TestStore.class);
      assertThat(health(context)).isEqualTo("UP");

      test.loseQuorum();
      assertThat(health(context)).isNotEqualTo("UP");

      test.regainQuorum();
      assertThat(health(context)).isEqualTo("UP");
    });
  }

  private static String health(ApplicationContext context) {
    return context
        .getBean("replistoreHealthIndicator", HealthIndicator.class)
        .health()
        .getStatus()
        .getCode();
  }

  @Test
  void liveConfiguration_survivesACompactionAndAnOutage() {
    runner.run(context -> {
      TestStore test = context.getBean(TestStore.class);
      LiveConfigurations live = context.getBean(LiveConfigurations.class);
      ConfigView<Limits> limits = live.view("/limits/", Limits.class);
      live.await(test.store().kv().put("/limits/rate", "200").revision()).join();
      assertThat(limits.value().rate()).isEqualTo(200);

      test.compactBehindWatchers(other -> other.kv().put("/limits/rate", "300"));
      test.loseQuorum();

      assertThat(limits.value().rate()).isEqualTo(300);
    });
  }

  @Test
  void onLeader_skipsAnOutage_andCatchesUp() {
    Runnable work = () -> hours.add(ScheduledRun.dueTime().orElseThrow().getEpochSecond() / 3600);
    runner
        .withBean(
            FailingOwnersTest.Hourly.class, () -> new FailingOwnersTest.Hourly(work, () -> {}))
        .run(context -> {
          TestStore test = context.getBean(TestStore.class);
          test.clock().advance(Duration.ofMinutes(90));
          test.loseQuorum();
          test.clock().advance(Duration.ofHours(1));
          assertThat(hours).containsExactly(1L);

          test.regainQuorum();
          test.clock().advance(Duration.ofHours(1));

          assertThat(hours).containsExactly(1L, 2L, 3L);
        });
  }
}
