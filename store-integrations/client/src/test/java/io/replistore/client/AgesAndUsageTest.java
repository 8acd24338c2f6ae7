package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Problem;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@NeedsSockets
class AgesAndUsageTest {
  private static Duration age(ReplicatedStore store) {
    return store.coordination().admin().queues(QueueKind.FIFO, o -> o).items().get(0).oldestAge();
  }

  @Test
  void agesSurviveReplacingEveryMember_andUsageNeedsNoLeader() {
    try (ServedCluster served = new ServedCluster()) {
      TestCluster cluster = served.cluster();
      cluster.leader().store().coordination().queue("q").add("v");
      cluster.awaitConverged();
      await().until(() -> age(cluster.leader().store()).toSeconds() >= 1);
      for (TestMember member : cluster.members()) {
        served.stop(member);
        member.loseDisk();
        long stopped = System.nanoTime();
        served.restart(member);
        member.store().cluster().awaitReady(Duration.ofMinutes(1));
        cluster.awaitConverged();
        await().until(() -> age(member.store()).toNanos() > System.nanoTime() - stopped);
      }

      ReplicatedStore client = served.client(o -> o);
      ReplicatedStore last = cluster.leader().store();
      cluster.followers().forEach(served::kill);
      await().until(() -> last.cluster().leader().isEmpty());

      Bytes prefix = Bytes.utf8("/coordination/");
      assertThat(client.coordination().admin().usage(prefix).parts())
          .isNotEmpty()
          .isEqualTo(last.coordination().admin().usage(prefix).parts());
    }
  }

  @Test
  void problems_namespaceThatOnlyOthersUse_areListedAsUnchecked() {
    try (Server server = Server.gateway(InMemoryStore.create(), o -> o);
        ReplicatedStore client = server.client()) {
      assertThat(client.coordination().admin().problems())
          .extracting(Problem::kind, Problem::severity)
          .containsExactly(tuple(Problem.Kind.UNCHECKED, Problem.Severity.INFO));
    }
  }

  /** Hides all other interfaces of {@code target} and of its asynchronous views. */
  private static <T> T plain(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object result = method.invoke(target, arguments);
              return result instanceof AsyncStore async ? plain(AsyncStore.class, async) : result;
            }));
  }

  @Test
  void serverWithoutTheExtensions_usageNamesTheRemedy_andViewsWork() {
    try (Server server =
            Server.gateway(plain(ReplicatedStore.class, InMemoryStore.create()), o -> o);
        ReplicatedStore client = server.client()) {
      client.coordination().queue("q").add("v");
      assertThat(age(client)).isGreaterThanOrEqualTo(Duration.ZERO);
      assertThatThrownBy(() -> client.coordination().admin().usage(Bytes.empty()))
          .isInstanceOf(NotPermittedException.class)
          .hasMessageContaining("0.5.0 or later");
    }
  }
}
