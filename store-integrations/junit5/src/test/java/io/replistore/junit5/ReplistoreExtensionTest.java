package io.replistore.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.lease.Lease;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.testing.TestCluster;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@ReplistoreTest
class ReplistoreExtensionTest {
  private final ReplicatedStore atStart;

  ReplistoreExtensionTest(ReplicatedStore atStart) {
    this.atStart = atStart;
  }

  @BeforeEach
  void prepare(ReplicatedStore store) {
    store.kv().put("prepared", "yes");
  }

  @RepeatedTest(2)
  void store_eachTest_isNew(ReplicatedStore store) {
    assertThat(store).isSameAs(atStart);
    assertThat(store.kv().get("prepared").utf8()).isEqualTo("yes");
    assertThat(store.kv().put("mine", "1").revision().value()).isEqualTo(3);
  }

  @Test
  void clock_advanced_expiresLeases(ReplicatedStore store, ManualTicker clock) {
    Lease lease = store.leases().grant(Duration.ofMinutes(10));
    store.kv().put("session", "ann", o -> o.lease(lease.id()));

    clock.advance(Duration.ofMinutes(11));

    assertThat(store.kv().get("session").exists()).isFalse();
  }

  @Test
  void cluster_leaderKilled_continues(TestCluster cluster) {
    cluster.leader().store().kv().put("a", "1");
    cluster.leader().kill();

    assertThat(cluster.leader().store().kv().get("a").utf8()).isEqualTo("1");
  }

  @Nested
  class Inner {
    @Test
    void store_nestedTest_isTheOneFromItsSetUp(ReplicatedStore store) {
      assertThat(store).isSameAs(atStart);
    }
  }
}

/** A store that {@code @BeforeAll} requests is shared. */
@ReplistoreTest
class SharedStoreTest {
  private static ReplicatedStore shared;

  @BeforeAll
  static void fill(ReplicatedStore store) {
    store.kv().put("filled", "once");
    shared = store;
  }

  @RepeatedTest(2)
  void store_requestedBeforeAll_isShared(ReplicatedStore store) {
    assertThat(store).isSameAs(shared);
    assertThat(store.kv().get("filled").utf8()).isEqualTo("once");
  }
}

/** Anything that {@code @BeforeAll} does not request is created per test. */
@ReplistoreTest
class SharedClusterTest {
  private static TestCluster shared;

  @BeforeAll
  static void open(TestCluster cluster) {
    shared = cluster;
  }

  @RepeatedTest(2)
  void store_besideASharedCluster_isNew(
      TestCluster cluster, ReplicatedStore store, ManualTicker clock) {
    assertThat(cluster).isSameAs(shared);
    assertThat(store.kv().put("mine", "1").revision().value()).isEqualTo(2);
    clock.advance(Duration.ofSeconds(1));
    assertThat(clock.nanos()).isEqualTo(Duration.ofSeconds(1).toNanos());
  }
}

/** An application that only uses the store in memory has no store-raft. */
class WithoutRaftTest {
  @Test
  void extension_withoutStoreRaft_canBeCreated() throws ReflectiveOperationException, IOException {
    URL own = ReplistoreExtension.class.getProtectionDomain().getCodeSource().getLocation();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {own}, new Without("io.replistore.raft."))) {
      Class<?> extension = loader.loadClass(ReplistoreExtension.class.getName());
      assertThat(extension.getConstructor().newInstance()).isNotNull();
    }
  }
}

/** An extension with options. */
class ChosenOptionsTest {
  @RegisterExtension
  static final ReplistoreExtension REPLISTORE =
      ReplistoreExtension.builder()
          .store(o -> o.limits(StoreLimits.builder().keyBytesMax(3).build()))
          .cluster(o -> o.size(1))
          .build();

  @Test
  void store_withOptions_hasThem(ReplicatedStore store) {
    assertThatThrownBy(() -> store.kv().put("long", "1"))
        .isInstanceOf(LimitExceededException.class);
  }

  @Test
  void cluster_withOptions_hasThem(TestCluster cluster) {
    assertThat(cluster.members()).hasSize(1);
  }
}
