package io.replistore.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

class SpringContextTest {
  @Configuration(proxyBeanMethods = false)
  static class WithStore {
    @Bean
    ManualTicker clock() {
      return new ManualTicker();
    }

    @Bean
    ReplicatedStore store(ManualTicker clock) {
      return InMemoryStore.create(o -> o.ticker(clock));
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class WithoutStore {}

  @Configuration(proxyBeanMethods = false)
  static class WithTestStore {
    @Bean
    TestStore testStore() {
      return TestStore.open();
    }

    @Bean
    ReplicatedStore store(TestStore test) {
      return test.store();
    }
  }

  @Nested
  @ReplistoreTest
  @SpringJUnitConfig(WithTestStore.class)
  class ContextWithATestStore {
    @RepeatedTest(2)
    @Execution(ExecutionMode.SAME_THREAD)
    void testStore_isTheBean_andStaysOpen(
        ReplicatedStore store, ManualTicker clock, TestStore test, @Autowired TestStore bean) {
      assertThat(test).isSameAs(bean);
      assertThat(store).isSameAs(bean.store());
      assertThat(clock).isSameAs(bean.clock());
      assertThat(store.kv().get("a").exists()).isFalse();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class WithUnrelatedStores {
    @Bean
    TestStore testStore() {
      return TestStore.open();
    }

    @Bean
    ReplicatedStore store() {
      return InMemoryStore.create();
    }
  }

  @Nested
  @SpringJUnitConfig(WithUnrelatedStores.class)
  class ContextWithUnrelatedStores {
    private final AtomicReference<StoreOfTest> found = new AtomicReference<>();

    @RegisterExtension
    final BeforeEachCallback lookUp =
        context -> found.set(StoreOfTest.ofBeans(context).orElseThrow());

    @Test
    void testStore_isRejectedWithTheRemedy() {
      assertThatThrownBy(found.get()::test)
          .hasMessageContaining("a ReplicatedStore bean that returns its store()");
    }
  }

  @Nested
  @ReplistoreTest
  @SpringJUnitConfig(WithStore.class)
  class ContextWithAStore {
    private final ReplicatedStore bean;

    @Autowired
    ContextWithAStore(ReplicatedStore bean) {
      this.bean = bean;
    }

    @RepeatedTest(2)
    @Execution(ExecutionMode.SAME_THREAD)
    void store_isTheBean_andStaysOpen(
        ReplicatedStore store, ManualTicker clock, @Autowired ManualTicker clockBean) {
      assertThat(store).isSameAs(bean);
      assertThat(clock).isSameAs(clockBean);
      assertThat(store.kv().get("a").exists()).isFalse();
    }

    @Nested
    class Inner {
      @Test
      void store_isTheBean(ReplicatedStore store) {
        assertThat(store).isSameAs(bean);
      }
    }
  }

  @Nested
  @ReplistoreTest
  @SpringJUnitConfig(WithoutStore.class)
  class ContextWithoutAStore {
    @RepeatedTest(2)
    void store_isANewOne(ReplicatedStore store) {
      assertThat(store.kv().get("a").exists()).isFalse();
      store.kv().put("a", "1");
    }
  }
}
