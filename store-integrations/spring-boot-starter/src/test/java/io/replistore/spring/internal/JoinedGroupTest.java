package io.replistore.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.error.OverloadedException;
import io.replistore.core.InMemoryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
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
  void status_releaseSucceedsAfterARejection_isNoLongerRejected() {
    JoinedGroup first = new JoinedGroup(group, "a", Duration.ofSeconds(5));
    first.join();
    await().until(() -> first.status().owned().size() == 4 && first.status().unowned() == 0);
    first.onJoinRejected(new OverloadedException("pendingRequestsMax", 1));

    new JoinedGroup(group, "b", Duration.ofSeconds(5)).join();

    await().until(() -> first.status().owners().equals(Map.of("a", 2, "b", 2)));
    assertThat(first.status().rejection()).isNull();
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
