package io.replistore.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Schedule;
import io.replistore.core.InMemoryStore;
import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.testing.TestCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

class AssertionInListenerTest {
  private static final String MESSAGE = "failed on purpose";

  private static void failInListener(ReplicatedStore store) {
    CompletableFuture<Void> called = new CompletableFuture<>();
    store.watch().key("/k", _ -> fail(called));
    store.kv().put("/k", "");
    called.join();
  }

  private static void fail(CompletableFuture<Void> called) {
    called.complete(null);
    throw new AssertionError(MESSAGE);
  }

  @ReplistoreTest
  static class OwnStores {
    @Test
    void withThreads(ReplicatedStore store) {
      failInListener(store);
    }

    @Test
    void job(ReplicatedStore store) {
      CompletableFuture<Void> called = new CompletableFuture<>();
      try (var _ =
          store
              .coordination()
              .schedule("j", Schedule.every(Duration.ofHours(1)), _ -> fail(called))) {
        called.join();
      }
    }

    @Test
    void withManualClock(ReplicatedStore store, ManualTicker clock) {
      failInListener(store);
    }

    @Test
    void withFaults(TestStore test) {
      failInListener(test.instance("b").store());
    }

    @Test
    void restartedMember(TestCluster cluster) {
      cluster.member("b").stop();
      failInListener(cluster.member("b").restart());
    }
  }

  @ReplistoreTest
  @SpringJUnitConfig
  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class SharedBean {
    @Configuration(proxyBeanMethods = false)
    static class Beans {
      @Bean
      ReplicatedStore store() {
        return InMemoryStore.create(o -> o.ticker(new ManualTicker()));
      }
    }

    @Test
    void first(ReplicatedStore store) {
      failInListener(store);
    }

    @Test
    void second(ReplicatedStore store) {
      store.kv().put("/k", "passes");
    }
  }

  @Test
  void assertionInAListener_failsOnlyItsTest_withEachKindOfStore() {
    Events tests =
        EngineTestKit.engine("junit-jupiter")
            .selectors(selectClass(OwnStores.class), selectClass(SharedBean.class))
            .execute()
            .testEvents();

    tests.assertStatistics(all -> all.failed(6).succeeded(1));
    assertThat(tests.failed().map(test -> test.getRequiredPayload(TestExecutionResult.class)))
        .allSatisfy(result ->
            assertThat(result.getThrowable().orElseThrow()).hasStackTraceContaining(MESSAGE));
  }
}
