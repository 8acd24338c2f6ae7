package io.replistore.examples.guide;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SettlementTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  private final ManualTicker clock = test.clock();

  @Test
  void settlesAtTwo() {
    Settlement.start(store);

    clock.advance(Duration.ofHours(2)); // a manual clock starts at 1970-01-01T00:00Z

    assertTrue(store.kv().get("/settled/1970-01-01T02:00:00Z").exists());
  }

  @Test
  void secondInstanceTakesOver() {
    Settlement.start(test.instance("b").store());
    Settlement.start(store);
    clock.advance(Duration.ofHours(1));

    test.instance("b").crash();
    clock.advance(Duration.ofHours(1));

    assertTrue(store.kv().get("/settled/1970-01-01T02:00:00Z").exists());
  }
}
