package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.kv.Op;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.util.ReflectionTestUtils;

/** Runs an application in a class loader that lacks the jars of a member and of the gateway. */
@NeedsSockets
class ClientWithoutRaftTest {
  private static final List<String> EXCLUDED =
      List.of(
          "io.replistore.raft.RaftStore",
          "io.replistore.raft.shaded.alipay.sofa.jraft.Node",
          "org.rocksdb.RocksDB",
          "io.replistore.gateway.EtcdGateway");

  @Test
  void client_runsJobsFollowsItsConfigurationAndRegisters() throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (ReplicatedStore server = InMemoryStore.create();
        EtcdGateway gateway =
            EtcdGateway.open(server, GatewayConfig.builder().listen("127.0.0.1:0").build());
        URLClassLoader loader =
            new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      for (String name : EXCLUDED) {
        assertThatThrownBy(() -> loader.loadClass(name)).isInstanceOf(ClassNotFoundException.class);
      }
      server.kv().put("/config/greeting", "hello");
      thread.setContextClassLoader(loader);

      ReflectionTestUtils.invokeMethod(
          loader.loadClass(Application.class.getName()), "run", gateway.clientUrls().get(0));

      assertThat(server.kv().get("/billed").exists()).isTrue();
      assertThat(server.kv().range(KeyRange.prefix("/drained/")).keyValues()).hasSize(2);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private static URL[] classPath() throws IOException {
    List<URL> kept = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      URL url = Path.of(entry).toUri().toURL();
      try (URLClassLoader alone = new URLClassLoader(new URL[] {url}, null)) {
        if (!entry.isEmpty()
            && EXCLUDED.stream()
                .allMatch(name -> alone.findResource(name.replace('.', '/') + ".class") == null)) {
          kept.add(url);
        }
      }
    }
    return kept.toArray(URL[]::new);
  }

  @EnableScheduling
  static class Application {
    private final ReplicatedStore store;

    Application(ReplicatedStore store) {
      this.store = store;
    }

    @Scheduled(fixedDelay = 50)
    @OnLeader("billing")
    void bill() {
      store.kv().put("/billed", "yes");
    }

    @Scheduled(fixedDelay = 50)
    @OnPartitions(name = "outbox", count = 2)
    void drain(HeldPartition partition) {
      store
          .txn()
          .when(partition.guard())
          .then(Op.put("/drained/" + partition.number(), "yes"))
          .commit();
    }

    static void run(String endpoint) {
      ApplicationContextRunner runner =
          new ApplicationContextRunner()
              .withConfiguration(
                  AutoConfigurations.of(
                      ReplistoreAutoConfiguration.class,
                      ReplistoreJacksonAutoConfiguration.class,
                      ReplistoreActuatorAutoConfiguration.class));
      runner.run(context ->
          assertThat(context).getFailure().hasMessageContaining("io.replistore:store-raft"));
      runner
          .withPropertyValues(
              "replistore.mode=client",
              "replistore.client.endpoints=" + endpoint,
              "replistore.request-timeout=1m",
              "replistore.config.prefix=/config/",
              "replistore.registration.service=shop",
              "local.server.port=8080",
              "management.endpoints.web.exposure.include=replistore")
          .withUserConfiguration(Application.class)
          .run(Application::check);
    }

    private static void check(ApplicationContext context) {
      ReplicatedStore store = context.getBean(ReplicatedStore.class);
      ConditionFactory eventually = await().atMost(Duration.ofMinutes(1));
      assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("hello");

      store.kv().put("/config/greeting", "welcome");

      eventually.until(() -> "welcome".equals(context.getEnvironment().getProperty("greeting")));
      eventually.until(() -> store.kv().get("/billed").exists());
      eventually.until(
          () -> store.kv().range(KeyRange.prefix("/drained/")).keyValues().size() == 2);
      eventually.until(() -> context.getBean(ServiceRegistry.class).discover("shop").size() == 1);
    }
  }
}
