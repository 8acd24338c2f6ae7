package io.replistore.examples.guide;

import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PlannerTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore second = test.instance("b").store();

  @Test
  void secondInstanceTakesOver() {
    LeaderWorker first = startBoth();

    first.close();

    awaitPlan("by b");
  }

  @Test
  void secondInstanceTakesOverAfterACrash() {
    startBoth();

    test.instance("a").crash();
    test.clock().advance(Duration.ofSeconds(16));

    awaitPlan("by b");
  }

  @Test
  void failedWriteGivesUpTheLeadership() {
    test.loseNextResponse(KeyRange.single("/plan"));

    Planner.start(test.store(), "a");
    Planner.start(second, "b");

    awaitPlan("by b");
  }

  @Test
  void planningResumesAfterAnOutage() {
    startBoth();
    test.loseQuorum();
    test.clock().advance(Duration.ofMinutes(1));
    test.regainQuorum();
    second.kv().delete("/plan");

    await()
        .until(() -> {
          test.clock().advance(Duration.ofSeconds(5)); // the workers pause before they rejoin
          return second.kv().get("/plan").exists();
        });
  }

  private LeaderWorker startBoth() {
    LeaderWorker first = Planner.start(test.store(), "a");
    awaitPlan("by a");
    Planner.start(second, "b");
    return first;
  }

  private void awaitPlan(String plan) {
    await().until(() -> plan.equals(second.kv().get("/plan").utf8()));
  }
}
