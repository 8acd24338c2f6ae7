package io.replistore.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.LimitExceededException;
import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TestStoreParameterTest {
  @Nested
  @ReplistoreTest
  class RequestedLast {
    private final ReplicatedStore atStart;

    RequestedLast(ReplicatedStore atStart) {
      this.atStart = atStart;
    }

    @RepeatedTest(2)
    void storeAndClock_belongToANewTestStore(
        ManualTicker clock, ReplicatedStore store, TestStore test) {
      assertThat(test.store()).isSameAs(store).isSameAs(atStart);
      assertThat(test.clock()).isSameAs(clock);
      assertThat(store.kv().put("a", "1").revision().value()).isEqualTo(2);
    }

    @Test
    void store_withoutATestStore_isASingleMember(ReplicatedStore store) {
      assertThat(store.status().role()).isEqualTo(Role.LEADER);
    }
  }

  interface ChecksAfterwards {
    @AfterEach
    default void check(TestStore test) {
      assertThat(test.store().kv().get("a").utf8()).isEqualTo("1");
    }
  }

  @Nested
  @ReplistoreTest
  class RequestedByAnInheritedMethod implements ChecksAfterwards {
    @Test
    void store_belongsToTheTestStore(ReplicatedStore store) {
      store.kv().put("a", "1");
    }
  }

  @Nested
  @ReplistoreTest
  class StoreSharedByTheClass {
    private static ReplicatedStore shared;

    @BeforeAll
    static void open(ReplicatedStore store) {
      shared = store;
    }

    @Nested
    class Inner {
      @RepeatedTest(2)
      void testStore_hasTheSharedStore(TestStore test) {
        assertThat(test.store()).isSameAs(shared);
      }
    }
  }

  @Nested
  @ReplistoreTest
  class AfterACrash {
    private ReplicatedStore expected;

    @Test
    void store_isTheClosedOne(TestStore test) {
      expected = test.store();
      test.instance("a").crash();
    }

    @Test
    void store_isTheRestartedOne(TestStore test) {
      test.instance("a").crash();
      expected = test.instance("a").restart();
    }

    @AfterEach
    void check(ReplicatedStore store) {
      assertThat(store).isSameAs(expected);
    }
  }

  @Nested
  class WithOptions {
    private static final ManualTicker OF_OPTIONS = new ManualTicker();

    @RegisterExtension
    static final ReplistoreExtension REPLISTORE =
        ReplistoreExtension.builder()
            .store(o -> o.limits(StoreLimits.builder().keyBytesMax(3).build()).ticker(OF_OPTIONS))
            .build();

    @Test
    void testStore_hasThemButItsOwnClock(TestStore test) {
      assertThatThrownBy(() -> test.instance("b").store().kv().put("long", "1"))
          .isInstanceOf(LimitExceededException.class);
      assertThat(test.clock()).isNotSameAs(OF_OPTIONS);
    }
  }
}
