package io.replistore.examples.guide;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TokenTest {
  @Test
  void tokenExpires() {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      store.kv().put("/tokens/ann", "secret", o -> o.ttl(Duration.ofMinutes(10)));
      clock.advance(Duration.ofMinutes(11)); // no sleep
      assertFalse(store.kv().get("/tokens/ann").exists());
    }
  }
}
