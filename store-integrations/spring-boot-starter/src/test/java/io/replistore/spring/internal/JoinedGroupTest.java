package io.replistore.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.core.InMemoryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JoinedGroupTest {
  private final ReplicatedStore store = InMemoryStore.create();
  private final PartitionGroup group = store.coordination().partitions("g", 4);

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void status_recoversWithoutAPartition_isNoLongerRejected() {
    try (ReplicatedStore small =
        InMemoryStore.create(o -> o.limits(o.limits().toBuilder().quotaBytes(100_000).build()))) {
      PartitionGroup single = small.coordination().partitions("g", 1);
      JoinedGroup first = new JoinedGroup(single, "a", Duration.ofSeconds(5));
      first.join();
      await().until(() -> first.status().owned().size() == 1);
      small.kv().put("filler", "x".repeat(98_700));
      JoinedGroup second = new JoinedGroup(single, "b".repeat(1_000), Duration.ofSeconds(5));
      second.join();
      await().until(() -> second.status().rejection() != null);

      small.kv().delete("filler");
      small.kv().compact(small.kv().put("next", "").revision());

      await().atMost(Duration.ofSeconds(30)).until(() -> second.status().rejection() == null);
      assertThat(second.status().owned()).isEmpty();
    }
  }

  @Test
  void leave_storeDoesNotRespond_completesAnyway() {
    Participation stuck =
        replacing(Participation.class, null, "withdraw", new CompletableFuture<>());
    JoinedGroup joined =
        new JoinedGroup(
            replacing(PartitionGroup.class, group, "join", stuck), "a", Duration.ofHours(1));
    joined.join();

    assertThat(joined.leave()).succeedsWithin(Duration.ofSeconds(30));
  }

  private static <T> T replacing(Class<T> type, T target, String name, Object result) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, args) ->
                method.getName().equals(name) ? result : method.invoke(target, args)));
  }
}
