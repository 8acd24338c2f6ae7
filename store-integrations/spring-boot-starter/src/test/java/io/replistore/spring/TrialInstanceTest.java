package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import jakarta.annotation.PreDestroy;
import jakarta.validation.constraints.Max;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.Assert;
import org.springframework.validation.annotation.Validated;

/** Which changes of stored properties create a temporary instance, and that it is closed. */
class TrialInstanceTest {
  private static final List<Class<?>> created = new CopyOnWriteArrayList<>();
  private static final List<Class<?>> closed = new CopyOnWriteArrayList<>();

  abstract static class Counted {
    Counted() {
      created.add(getClass());
    }

    public void setMaxSize(int size) {
      Assert.isTrue(size >= 0, "is negative");
    }

    public void setId(String id) {}
  }

  @ConfigurationProperties("my-cache")
  static class Cache extends Counted implements AutoCloseable {
    @Override
    public void close() {
      closed.add(getClass());
    }
  }

  static class Pool extends Counted implements DisposableBean {
    @Override
    public void destroy() {
      closed.add(getClass());
    }
  }

  /** Only the real bean can be bound and closed. */
  @ConfigurationProperties("wired")
  static class Wired extends Counted {
    @Autowired ApplicationContext context;

    public void setProfile(String profile) {
      Assert.notNull(context, "is not injected");
    }

    @PreDestroy
    void stop() {
      closed.add(getClass());
      Assert.notNull(context, "is not injected");
    }
  }

  @Validated
  @ConfigurationProperties("limit")
  record Limit(@Max(9) int size) implements AutoCloseable {
    Limit {
      created.add(Limit.class);
    }

    @Override
    public void close() {
      closed.add(Limit.class);
    }
  }

  @EnableConfigurationProperties({Cache.class, Wired.class, Limit.class})
  static class Application {
    @Bean
    @Validated
    @ConfigurationProperties("pool")
    Pool pool() {
      return new Pool();
    }
  }

  private final Map<String, Object> file =
      Map.of(
          "my-cache.id",
          "${random.uuid}",
          "my-cache.max-size",
          "${alias}",
          "alias",
          "${sizes.${tier:small}-tier:1}",
          "wired.profile",
          "test");
  private final ApplicationContextRunner runner =
      ReplistoreAutoConfigurationTest.MEMORY
          // Without threads, no check is still running when a put returns.
          .withBean(
              ReplicatedStore.class, () -> InMemoryStore.create(o -> o.ticker(new ManualTicker())))
          .withPropertyValues("replistore.config.prefix=/app/")
          .withUserConfiguration(Application.class)
          .withInitializer(
              context -> {
                RandomValuePropertySource.addToEnvironment(context.getEnvironment());
                context
                    .getEnvironment()
                    .getPropertySources()
                    .addLast(new MapPropertySource("file", file));
              });

  /** Puts or, for null, deletes a property, and returns the classes that this has instantiated. */
  private static List<String> change(ApplicationContext context, String name, String value) {
    created.clear();
    closed.clear();
    var kv = context.getBean(ReplicatedStore.class).kv();
    String key = "/app/" + name;
    context
        .getBean(LiveConfigurations.class)
        .await(value == null ? kv.delete(key).revision() : kv.put(key, value).revision())
        .join();
    assertThat(closed).isEqualTo(created);
    return created.stream().map(Class::getSimpleName).distinct().toList();
  }

  private static boolean isRejected(ApplicationContext context) {
    return !context.getBean(ReplicatedStore.class).monitoring().rejectedConfigurations().isEmpty();
  }

  @Test
  void start_plainClassWithoutStoredProperties_isNotTried() {
    created.clear();
    runner.run(context -> assertThat(created).containsOnlyOnce(Cache.class, Wired.class));
  }

  @ParameterizedTest
  @CsvSource({
    "my-cache/max-size, Cache",
    "myCache.max_size, Cache",
    "alias, Cache",
    "tier, Cache",
    "sizes/smallTier, Cache",
    "pool/maxSize, Pool",
    "wired/id, Wired",
    "limit/size, Limit"
  })
  void putAndDelete_tryOnlyTheAffectedClass(String name, String type) {
    runner.run(
        context -> {
          assertThat(change(context, name, "5")).containsExactly(type);
          assertThat(isRejected(context)).isFalse();
          assertThat(change(context, name, "5")).isEmpty();
          assertThat(change(context, "my-caches/size", "1")).isEmpty();
          assertThat(change(context, name, null)).containsExactly(type);
          assertThat(isRejected(context)).isFalse();
        });
  }

  @ParameterizedTest
  @CsvSource({
    "my-cache/max-size, many, Cache",
    "alias, -1, Cache",
    "alias, ${alias}, Cache",
    "pool/max-size, -1, Pool",
    "limit/size, 10, Limit"
  })
  void invalidValue_isRejected_andTheInstanceIsClosed(String name, String value, String type) {
    runner.run(
        context -> {
          assertThat(change(context, name, value)).containsExactly(type);
          assertThat(isRejected(context)).isTrue();
        });
  }
}
