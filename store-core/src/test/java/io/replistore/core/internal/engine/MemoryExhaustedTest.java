package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.mvcc.FailingStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Running out of memory is not reported as corruption, and loses no acknowledged write. */
class MemoryExhaustedTest {
  private final FailingStorage storage = new FailingStorage(new InMemoryStorage());

  private ReplicatedStore open() {
    return LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker()));
  }

  @Test
  void apply_outOfMemory_stopsReportsItAndCanBeReopened() {
    OutOfMemoryError error = new OutOfMemoryError("Java heap space");
    List<WatchSignal> received = new ArrayList<>();
    try (ReplicatedStore store = open()) {
      store.kv().put("a", "1");
      store.watch().prefix("a", received::add);
      storage.failWith(error);

      assertThatThrownBy(() -> store.kv().put("a", "2"))
          .isInstanceOf(MemoryExhaustedException.class)
          .hasMessageContaining("not enough memory")
          .hasRootCause(error);
      assertThatThrownBy(() -> store.kv().get("a")).isInstanceOf(MemoryExhaustedException.class);
      assertThat(((Closed) received.get(0)).cause()).isInstanceOf(MemoryExhaustedException.class);
      assertThat(store.status().failure()).containsInstanceOf(MemoryExhaustedException.class);
    }
    storage.failWith(null);
    try (ReplicatedStore store = open()) {
      assertThat(store.kv().get("a").utf8()).isEqualTo("1");
    }
  }
}
