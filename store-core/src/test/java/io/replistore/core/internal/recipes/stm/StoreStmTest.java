package io.replistore.core.internal.recipes.stm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.ConflictException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreStmTest {
  @Test
  void conflicts_pauseBetweenAttemptsAndNotAfterTheLast() {
    List<Long> pauses = new ArrayList<>();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      StoreStm stm = new StoreStm(store, 128, pauses::add);

      assertThatThrownBy(() ->
              stm.run(
                  o -> o.attemptsMax(12),
                  tx -> {
                    tx.put("/b", tx.get("/a").orElse(""));
                    store.kv().put("/a", "x");
                  }))
          .isInstanceOf(ConflictException.class);
    }
    assertThat(pauses).hasSize(3);
  }

  /** After a backoff, an attempt must not reuse values read before it. */
  @Test
  void othersChangeTheKeyInEachPause_doesNotStarve() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      List<Long> pauses = new ArrayList<>();
      StoreStm stm =
          new StoreStm(
              store,
              128,
              nanos -> {
                pauses.add(nanos);
                store.kv().put("/a", "pause " + pauses.size());
              });

      stm.run(tx -> {
        tx.put("/b", tx.get("/a").orElse(""));
        if (pauses.isEmpty()) {
          store.kv().put("/a", "x");
        }
      });

      assertThat(pauses).hasSize(1);
      assertThat(store.kv().get("/b").utf8()).isEqualTo("pause 1");
    }
  }
}
