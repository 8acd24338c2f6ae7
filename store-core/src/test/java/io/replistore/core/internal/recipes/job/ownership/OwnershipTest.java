package io.replistore.core.internal.recipes.job.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.core.InMemoryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OwnershipTest {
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
      Ownership first = join(Hosts.on(small), "g".repeat(1_000), 1);
      await().until(() -> first.groupStatus().owned().size() == 1);
      small.kv().put("filler", "x".repeat(96_700));
      Ownership second = join(Hosts.on(small), "g".repeat(1_000), 1);
      await().until(() -> second.groupStatus().rejection() != null);

      small.kv().delete("filler");
      small.kv().compact(small.kv().put("next", "").revision());

      await().atMost(Duration.ofSeconds(30)).until(() -> second.groupStatus().rejection() == null);
      assertThat(second.groupStatus().owned()).isEmpty();
    }
  }

  @Test
  void leave_storeDoesNotRespond_completesAnyway() {
    Participation stuck =
        replacing(Participation.class, null, "withdraw", new CompletableFuture<>());
    Coordination recipes =
        replacing(
            Coordination.class,
            null,
            "partitions",
            replacing(PartitionGroup.class, group, "join", stuck));
    Ownership joined = join(Hosts.on(store, recipes), "g", 4);

    assertThat(joined.leave()).succeedsWithin(Duration.ofSeconds(30));
  }

  private static Ownership join(JobHost host, String name, int count) {
    JobRegistry registry = new JobRegistry(() -> host);
    registry.start();
    Ownership ownership = registry.of(JobScope.group(name, count));
    ownership.join();
    return ownership;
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
