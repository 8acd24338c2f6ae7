package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigView;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

class LiveConfigurationsTest {
  interface Limits {
    int rate();

    Duration maxWait();
  }

  record StoredLimits(@DefaultValue("100") int rate, @DefaultValue("10s") Duration maxWait)
      implements Limits {}

  @Configuration(proxyBeanMethods = false)
  static class Application {
    @Bean
    Limits limits(LiveConfigurations live) {
      return live.bean("/config/limits/", Limits.class, StoredLimits.class);
    }

    @Bean
    ConfigView<StoredLimits> view(LiveConfigurations live) {
      return live.view("/config/limits/", StoredLimits.class);
    }
  }

  @Test
  void bean_changeInTheStore_isSeen() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withUserConfiguration(Application.class)
        .run(context -> {
          Limits limits = context.getBean(Limits.class);
          ReplicatedStore store = context.getBean(ReplicatedStore.class);
          assertThat(limits.rate()).isEqualTo(100);
          Set<Limits> all = Set.of(limits);

          store.kv().put("/config/limits/rate", "200");
          store.kv().put("/config/limits/max-wait", "1m");

          await().until(() -> limits.rate() == 200);
          await().until(() -> limits.maxWait().equals(Duration.ofMinutes(1)));
          assertThat(all.contains(limits)).as("still the same object").isTrue();
          store.kv().put("/config/limits/rate", "many");
          await().until(() -> context.getBean(ConfigView.class).rejected().isPresent());
          assertThat(limits.rate()).isEqualTo(200);
        });
  }
}
