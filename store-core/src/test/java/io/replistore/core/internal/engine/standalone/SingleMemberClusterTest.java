package io.replistore.core.internal.engine.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SingleMemberClusterTest {
  private static final MemberId OTHER = MemberId.of("other");
  private static final List<Consumer<Membership>> CHANGES =
      List.of(
          m -> m.addLearner(OTHER, "h:1"),
          m -> m.promote(OTHER),
          m -> m.add(OTHER, "h:1", Duration.ofSeconds(1)),
          m -> m.remove(OTHER),
          m -> m.replace(OTHER, MemberId.of("new"), "h:1", Duration.ofSeconds(1)),
          m -> m.changeAddress(OTHER, "h:1"));

  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));

  @Test
  void membership_alwaysHasOneMember() {
    Membership membership = store.cluster().membership();

    assertThat(membership.list()).isEqualTo(store.cluster().members()).hasSize(1);
    for (Consumer<Membership> change : CHANGES) {
      assertThatExceptionOfType(InvalidArgumentException.class)
          .isThrownBy(() -> change.accept(membership));
    }
  }

  @Test
  void membership_ofAScopedView_isReadOnly() {
    for (ReplicatedStore view : List.of(store.namespace("/a/"), store.readOnly())) {
      Membership membership = view.cluster().membership();
      assertThat(membership.list()).hasSize(1);
      for (Consumer<Membership> change : CHANGES) {
        assertThatExceptionOfType(NotPermittedException.class)
            .isThrownBy(() -> change.accept(membership));
      }
      assertThat(view.cluster().health().isHealthy()).isTrue();
    }
  }

  @Test
  void attributes_areItsOwnAndLimited() {
    Cluster cluster = store.cluster();
    for (int i = 0; i < 16; i++) {
      ClusterExtensions.of(cluster).setAttribute("a" + i, "1");
    }
    ClusterExtensions.of(cluster).setAttribute("a0", "2");

    assertThat(ClusterExtensions.of(cluster).attributes(cluster.self()))
        .hasSize(16)
        .containsEntry("a0", "2");
    assertThat(ClusterExtensions.of(cluster).attributes(OTHER)).isEmpty();
    assertThatExceptionOfType(InvalidArgumentException.class)
        .isThrownBy(() -> ClusterExtensions.of(cluster).setAttribute("more", "1"));
    assertThatExceptionOfType(InvalidArgumentException.class)
        .isThrownBy(() -> ClusterExtensions.of(cluster).setAttribute("a0", "x".repeat(4096)));
  }

  @Test
  void health_isThatOfTheOnlyMember() {
    store.kv().put("k", "v");
    ClusterHealth health = store.cluster().health();

    assertThat(health.isHealthy()).isTrue();
    assertThat(health.leader()).contains(store.cluster().self());
    assertThat(health.members().get(0).report().orElseThrow().revision())
        .isEqualTo(store.status().revision());
    store.close();
    assertThatExceptionOfType(StoreClosedException.class)
        .isThrownBy(() -> store.cluster().health());
  }

  @Test
  void ready_untilItIsClosed() {
    Cluster cluster = store.cluster();
    cluster.awaitReady(Duration.ofSeconds(1));
    assertThat(cluster.isReady()).isTrue();

    store.close();
    assertThat(cluster.isReady()).isFalse();
  }

  @Test
  void listeners_receiveTheCurrentState() {
    List<String> received = new ArrayList<>();
    store.cluster().addMembershipListener(members -> received.add("members " + members.size()));
    store.cluster().addHealthListener(health -> received.add("healthy " + health.isHealthy()));
    store.cluster().addHealthListener(health -> received.add("ended")).close();

    assertThat(received).startsWith("members 1", "healthy true");
  }

  @Test
  void listener_withAFailedAssertion_affectsOnlyItself() {
    AtomicInteger calls = new AtomicInteger();

    store
        .cluster()
        .addListener((leader, term) -> {
          calls.incrementAndGet();
          throw new AssertionError("thrown by the listener");
        });

    assertThat(calls).hasValue(1);
  }

  @Test
  void health_fullStore_isReadyButNotHealthyAndListenersAreNotified() {
    ManualTicker ticker = new ManualTicker();
    StoreLimits limits = StoreLimits.builder().quotaBytes(100).build();
    try (ReplicatedStore full = InMemoryStore.create(o -> o.ticker(ticker).limits(limits))) {
      List<Boolean> notified = new ArrayList<>();
      full.cluster().addHealthListener(health -> notified.add(health.isHealthy()));
      assertThatExceptionOfType(NoSpaceException.class)
          .isThrownBy(() -> full.kv().put("k", "v".repeat(100)));
      ticker.advance(Duration.ofSeconds(5));

      assertThat(notified).containsExactly(true, false);
      assertThat(full.cluster().health().isHealthy()).isFalse();
      assertThat(full.readOnly().cluster().localHealth())
          .isEqualTo(new LocalHealth("SERVING", true, false, "alarms [NO_SPACE]"));
    }
  }
}
