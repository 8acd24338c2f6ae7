package io.replistore.examples.guide;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.core.InMemoryStore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PlannerTest {
  @AutoClose private final ReplicatedStore store = InMemoryStore.create();

  @Test
  void secondInstanceTakesOver() {
    LeaderWorker first = Planner.start(store, "a");
    await().until(() -> "by a".equals(store.kv().get("/plan").utf8()));

    try (LeaderWorker second = Planner.start(store, "b")) {
      first.close();
      await().until(() -> "by b".equals(store.kv().get("/plan").utf8()));
    }
  }
}
