package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.registry.ServiceRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

class InstanceRegistrationTest {
  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  static class Application {
    @Bean
    ApplicationRunner warmUp(ServiceRegistry registry) {
      return arguments -> {
        assertThat(Thread.getAllStackTraces().keySet())
            .noneMatch(thread -> thread.getName().equals("replistore-registration"));
        assertThat(registry.discover("orders")).isEmpty();
      };
    }
  }

  @Test
  void registration_followsTheReadinessState() {
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .registerShutdownHook(false)
            .properties(
                "spring.main.banner-mode=off",
                "replistore.mode=memory",
                "replistore.registration.service=orders",
                "replistore.registration.address=127.0.0.1:8080")
            .run()) {
      ServiceRegistry registry = context.getBean(ServiceRegistry.class);
      await().until(() -> registry.discover("orders").size() == 1);
      AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
      assertThat(registry.discover("orders")).hasSize(1);

      // Some of these end a registration that is still in progress.
      for (int i = 0; i < 50; i++) {
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
      }
      await().until(() -> registry.discover("orders").isEmpty());

      AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
      await().until(() -> registry.discover("orders").size() == 1);
    }
  }
}
