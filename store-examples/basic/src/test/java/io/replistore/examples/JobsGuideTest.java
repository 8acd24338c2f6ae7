package io.replistore.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.ScheduledJob;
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
  void drainsEachPartition() {
    try (ScheduledJob job = JobsGuide.scheduleDrain(store)) {
      clock.advance(Duration.ofMinutes(1));
    }

    assertEquals(64, store.kv().range(KeyRange.prefix("/drained/")).count());
  }
}
