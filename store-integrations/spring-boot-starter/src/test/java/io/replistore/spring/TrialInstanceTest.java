package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import jakarta.annotation.PreDestroy;
import jakarta.validation.Valid;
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

/** Which changes of stored properties create a temporary instance. */
class TrialInstanceTest {
  private static final List<Class<?>> created = new CopyOnWriteArrayList<>();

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
  static class Cache extends Counted {}

  static class Pool extends Counted {}

  /** Only the real bean can be bound. */
  @ConfigurationProperties("wired")
  static class Wired extends Counted {
    @Autowired ApplicationContext context;

    public void setProfile(String profile) {
      Assert.notNull(context, "is not injected");
    }
  }

  @Validated
  @ConfigurationProperties("limit")
  record Limit(@Max(9) int size) {
    Limit {
      created.add(Limit.class);
    }
  }

  @Validated
  @ConfigurationProperties(prefix = "spool", ignoreUnknownFields = false)
  static class Spool extends Counted {
    @Max(9)
    int files;

    void setFiles(int files) {
      this.files = files;
    }

    public void setPorts(List<Integer> ports) {}

    @PreDestroy
    void stop() {}
  }

  @ConfigurationProperties("disposable")
  static class Disposable extends Counted implements DisposableBean {
    @Override
    public void destroy() {}
  }

  @Validated
  @ConfigurationProperties("socket")
  record Socket(@Max(9) int size) implements AutoCloseable {
    Socket {
      created.add(Socket.class);
    }

    @Override
    public void close() {}
  }

  @Validated
  @ConfigurationProperties("outer")
  record Outer(@Valid Socket socket, List<Socket> spares) {}

  static class Executor extends Counted {
    public void shutdown() {}
  }

  @EnableConfigurationProperties({
    Cache.class,
    Wired.class,
    Limit.class,
    Spool.class,
    Disposable.class,
    Socket.class,
    Outer.class
  })
  static class Application {
    @Bean
    @Validated
    @ConfigurationProperties("executor")
    Executor executor() {
      return new Executor();
    }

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
          .withInitializer(context -> {
            RandomValuePropertySource.addToEnvironment(context.getEnvironment());
            context
                .getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource("file", file));
          });

  /** Puts or, for null, deletes a property, and returns the classes that this has instantiated. */
  private static List<String> change(ApplicationContext context, String name, String value) {
    created.clear();
    var kv = context.getBean(ReplicatedStore.class).kv();
    String key = "/app/" + name;
    context
        .getBean(LiveConfigurations.class)
        .await(value == null ? kv.delete(key).revision() : kv.put(key, value).revision())
        .join();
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
    runner.run(context -> {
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
  void invalidValue_isRejected(String name, String value, String type) {
    runner.run(context -> {
      assertThat(change(context, name, value)).containsExactly(type);
      assertThat(isRejected(context)).isTrue();
    });
  }

  @ParameterizedTest
  @CsvSource({
    "spool/files, 9, false",
    "spool/files, 10, true",
    "spool/ports, '1,2', false",
    "spool/ports, '1,x', true",
    "spool/fils, 1, true",
    "disposable/maxSize, 1, false",
    "disposable/maxSize, many, true",
    "socket/size, 9, false",
    "socket/size, 10, true",
    "socket/size, many, true",
    "outer/socket/size, 9, false",
    "outer/socket/size, 10, true",
    "outer/spares[0].size, 1, false",
    "executor/max-size, 1, false",
    "executor/max-size, many, true"
  })
  void classThatNeedsCleanup_isCheckedWithoutAnInstance(
      String name, String value, boolean isInvalid) {
    runner.run(context -> {
      assertThat(change(context, name, value)).isEmpty();
      assertThat(isRejected(context)).isEqualTo(isInvalid);
    });
  }
}
