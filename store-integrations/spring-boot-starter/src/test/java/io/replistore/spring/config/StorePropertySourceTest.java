package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.core.InMemoryStore;
import io.replistore.spring.LiveConfigurations;
import io.replistore.spring.ReplistoreAutoConfigurationTest;
import io.replistore.spring.StorePropertiesChanged;
import io.replistore.spring.internal.config.StorePropertySource;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.validation.annotation.Validated;

class StorePropertySourceTest {
  @Validated
  @ConfigurationProperties("shop")
  record Shop(@Min(1) int rate, @DefaultValue("none") String name) {}

  @Configuration(proxyBeanMethods = false)
  @EnableConfigurationProperties(Shop.class)
  static class Application {
    final List<Set<String>> events = new CopyOnWriteArrayList<>();

    @Bean
    String greeting(@Value("${shop.name:none}") String name) {
      return name;
    }

    @EventListener
    void on(StorePropertiesChanged event) {
      events.add(event.names());
    }
  }

  static final class RecordedLevels extends LoggingSystem {
    final List<String> calls = new CopyOnWriteArrayList<>();

    @Override
    public void beforeInitialize() {}

    @Override
    public void setLogLevel(String logger, LogLevel level) {
      calls.add(logger + "=" + level);
    }
  }

  /** Has the method of Spring Cloud's refresh scope. */
  public static final class CountingScope extends SimpleThreadScope {
    final AtomicInteger refreshes = new AtomicInteger();

    public void refreshAll() {
      refreshes.incrementAndGet();
    }
  }

  private final ReplicatedStore store = InMemoryStore.create();
  private final RecordedLevels levels = new RecordedLevels();
  private final ApplicationContextRunner runner =
      ReplistoreAutoConfigurationTest.MEMORY
          .withUserConfiguration(Application.class)
          .withBean(ReplicatedStore.class, () -> store)
          .withBean(LoggingSystem.class, () -> levels)
          .withBean(LoggerGroups.class, () -> new LoggerGroups(Map.of("sql", List.of("jdbc"))))
          .withPropertyValues("replistore.config.prefix=/app/")
          .withInitializer(context ->
              context
                  .getEnvironment()
                  .getPropertySources()
                  .addLast(
                      new MapPropertySource(
                          "application.yml",
                          Map.of("shop.rate", "1", "logging.level.com.Shop", "warn"))));

  @AfterEach
  void close() {
    store.close();
  }

  private void put(ApplicationContext context, String name, String value) {
    applied(context, store.kv().put("/app/" + name, value).revision());
  }

  private void delete(ApplicationContext context, String name) {
    applied(context, store.kv().delete("/app/" + name).revision());
  }

  private static void applied(ApplicationContext context, Revision revision) {
    context.getBean(LiveConfigurations.class).await(revision).join();
  }

  private String rejection() {
    return store
        .monitoring()
        .rejectedConfigurations()
        .values()
        .iterator()
        .next()
        .cause()
        .getMessage();
  }

  @Test
  void startup_beansGetTheStoredValues() {
    store.kv().put("/app/shop/rate", "7");
    store.kv().put("/app/shop.name", "corner");
    store.kv().put("/app/logging/level/com.Shop", "debug");
    runner.run(context -> {
      assertThat(context.getBean(Shop.class)).isEqualTo(new Shop(7, "corner"));
      assertThat(context.getBean("greeting")).isEqualTo("corner");
      assertThat(levels.calls).containsExactly("com.Shop=DEBUG");
      assertThat(context.getBean(Application.class).events).isEmpty();
    });
  }

  @Test
  void change_reachesTheEnvironmentTheRefreshScopeAndListeners() {
    CountingScope scope = new CountingScope();
    runner
        .withInitializer(context -> context.getBeanFactory().registerScope("refresh", scope))
        .run(context -> {
          Environment environment = context.getEnvironment();
          put(context, "shop/rate", "7");
          assertThat(environment.getProperty("shop.rate")).isEqualTo("7");
          put(context, "shop/rate", "7");
          delete(context, "shop/rate");

          assertThat(environment.getProperty("shop.rate")).isEqualTo("1");
          assertThat(scope.refreshes).hasValue(2);
          assertThat(context.getBean(Application.class).events)
              .containsExactly(Set.of("shop.rate"), Set.of("shop.rate"));
        });
  }

  @Test
  void systemProperty_overridesTheStore() {
    store.kv().put("/app/shop/rate", "many");
    runner
        .withSystemProperties("shop.rate=3")
        .run(context -> assertThat(context.getBean(Shop.class).rate()).isEqualTo(3));
  }

  @Test
  void logLevels_followTheStore_andRevertOnDelete() {
    runner.run(context -> {
      for (String logger : List.of("com.Shop", "root", "sql")) {
        put(context, "logging.level." + logger, "debug");
        delete(context, "logging.level." + logger);
      }

      assertThat(levels.calls)
          .containsExactly(
              "com.Shop=DEBUG",
              "com.Shop=WARN",
              "ROOT=DEBUG",
              "ROOT=INFO",
              "jdbc=DEBUG",
              "jdbc=null");
    });
  }

  @Test
  void invalidValue_isRejected_andTheEnvironmentKeepsTheLastValidOnes() {
    runner.run(context -> {
      put(context, "shop/rate", "7");
      put(context, "shop/rate", "0");
      assertThat(rejection()).contains("\"/app/shop/rate\"").doesNotContain("\"0\"");
      put(context, "logging/level/root", "loud");
      assertThat(rejection())
          .contains("\"/app/logging/level/root\"")
          .doesNotContain("loud")
          .contains("value: must be one of [trace, debug, info, warn, error, fatal, off]; key");
      put(context, "replistore/quota", "1GB");
      assertThat(rejection()).contains("replistore.*");

      assertThat(context.getEnvironment().getProperty("shop.rate")).isEqualTo("7");
    });
  }

  @Test
  void startup_invalidValue_beansGetTheLastValidOnes() {
    store.kv().put("/app/shop/rate", "7");
    store.kv().put("/app/shop/rate", "many");
    runner.run(context -> assertThat(context.getBean(Shop.class).rate()).isEqualTo(7));
  }

  @Test
  void startup_nothingValid_fails() {
    store.kv().put("/app/shop/rate", "many");
    runner.run(context ->
        assertThat(context)
            .getFailure()
            .hasMessageContainingAll("/app/shop/rate", "cannot bind to int")
            .hasMessageNotContaining("many"));
  }

  @Test
  void emptyPrefix_isNoPropertySource() {
    runner
        .withPropertyValues("replistore.config.prefix=")
        .run(context ->
            assertThat(context).hasNotFailed().doesNotHaveBean(StorePropertySource.class));
  }
}
