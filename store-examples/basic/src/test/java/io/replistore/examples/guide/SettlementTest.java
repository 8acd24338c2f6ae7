package io.replistore.examples.guide;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SettlementTest {
  private final ManualTicker clock = new ManualTicker();
  @AutoClose private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  @Test
  void settlesAtTwo() {
    Settlement.start(store, store.coordination());

    clock.advance(Duration.ofHours(2)); // a manual clock starts at 1970-01-01T00:00Z

    assertTrue(store.kv().get("/settled/1970-01-01T02:00:00Z").exists());
  }

  @Test
  void secondInstanceTakesOver() {
    Session first = store.coordination().openSession();
    Session second = store.coordination().openSession();
    Settlement.start(store, first);
    Settlement.start(store, second);
    clock.advance(Duration.ofHours(1));

    first.close(); // like a crash: the job is not handed over
    clock.advance(Duration.ofHours(1));

    assertTrue(store.kv().get("/settled/1970-01-01T02:00:00Z").exists());
  }
}
