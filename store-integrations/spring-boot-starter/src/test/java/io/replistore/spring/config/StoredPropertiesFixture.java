package io.replistore.spring.config;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.core.InMemoryStore;
import io.replistore.spring.LiveConfigurations;
import io.replistore.spring.ReplistoreAutoConfiguration;
import io.replistore.spring.internal.actuator.StoreHealth;
import io.replistore.spring.internal.config.StorePropertySource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Starts instances whose property source is a store that outlives them. */
public abstract class StoredPropertiesFixture {
  final ReplicatedStore store = InMemoryStore.create();

  @TempDir Path directory;

  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  public static class Starter {}

  @AfterEach
  void closeStore() {
    store.close();
  }

  SpringApplicationBuilder application(ReplicatedStore on, Class<?>... sources) {
    return new SpringApplicationBuilder(sources)
        .sources(Starter.class)
        .web(WebApplicationType.NONE)
        .registerShutdownHook(false)
        .logStartupInfo(false)
        .properties(
            "spring.main.banner-mode=off",
            "replistore.config.prefix=/app/",
            "replistore.data-directory=" + directory)
        .initializers((GenericApplicationContext context) ->
            context.registerBean(
                ReplicatedStore.class, () -> on, bean -> bean.setDestroyMethodName("")));
  }

  void put(ApplicationContext context, String name, String value) {
    store.kv().put("/app/" + name, value);
    awaitApplied(context);
  }

  void awaitApplied(ApplicationContext context) {
    context.getBean(LiveConfigurations.class).await(store.status().revision()).join();
  }

  ConfigStatus status() {
    return store.coordination().admin().configurations(o -> o.prefix("/app/")).items().get(0);
  }

  boolean isInEffect() {
    ConfigStatus status = status();
    return status.inEffect().equals(Optional.of(status.revision()));
  }

  static StoreHealth health(ApplicationContext context) {
    return new StoreHealth("UP", Map.of())
        .withProperties(context.getBean(StorePropertySource.class));
  }

  static StoreHealth stale(String status, String... names) {
    return new StoreHealth(status, Map.of("staleProperties", List.of(names)));
  }
}
