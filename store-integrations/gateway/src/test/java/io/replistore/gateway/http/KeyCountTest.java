package io.replistore.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class KeyCountTest {
  @Test
  void slowCount_isReusedForAHundredTimesItsDuration() {
    long second = Duration.ofSeconds(1).toNanos();
    AtomicLong now = new AtomicLong();
    try (ReplicatedStore store = InMemoryStore.create()) {
      for (int i = 0; i < 1_000; i++) {
        store.kv().put("k" + i, "v");
      }
      KeyCount keys = new KeyCount(store, () -> now.getAndAdd(second));
      assertThat(keys.at(store.status().revision())).hasValue(1_000);

      store.kv().put("more", "v");
      now.set(99 * second);
      assertThat(keys.at(store.status().revision())).hasValue(1_000);
      now.set(100 * second);
      assertThat(keys.at(store.status().revision())).hasValue(1_001);
    }
  }
}
