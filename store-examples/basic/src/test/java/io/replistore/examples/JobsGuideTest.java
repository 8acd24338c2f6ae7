package io.replistore.examples;

import static io.replistore.examples.guide.JobsGuide.scheduleSettlement;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.Session;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.examples.guide.JobsGuide;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobsGuideTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void settlesAtTwo() {
    scheduleSettlement(store, store.coordination());

    clock.advance(Duration.ofHours(2)); // a manual clock starts at 1970-01-01T00:00Z

    assertTrue(store.kv().get("/settled/1970-01-01T02:00:00Z").exists());
  }

  @Test
  void secondInstanceTakesOver() {
    Session first = store.coordination().openSession();
    Session second = store.coordination().openSession();
    scheduleSettlement(store, first);
    scheduleSettlement(store, second);
    clock.advance(Duration.ofHours(1));

    first.close(); // like a crash: the job is not handed over
    clock.advance(Duration.ofHours(1));

    assertTrue(store.kv().get("/settled/1970-01-01T02:00:00Z").exists());
  }

  @Test
  void drainsEachPartition() {
    try (ScheduledJob job = JobsGuide.scheduleDrain(store)) {
      clock.advance(Duration.ofMinutes(1));
    }

    assertEquals(64, store.kv().range(KeyRange.prefix("/drained/")).count());
  }

  @Test
  void leaderPlans() {
    try (LeaderWorker worker = JobsGuide.plan(store)) {
      await().until(() -> store.kv().get("/plan").exists());
    }

    assertTrue(store.coordination().election("planner").leader().isEmpty());
  }
}
