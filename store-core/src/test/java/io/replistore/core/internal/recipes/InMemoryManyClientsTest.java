package io.replistore.core.internal.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.barrier.BarrierContract;
import io.replistore.core.internal.recipes.number.CounterContract;
import io.replistore.core.internal.recipes.queue.QueueContract;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;

/** The recipe contracts on an in-memory store with real threads. */
class InMemoryManyClientsTest {
  private final ReplicatedStore store = InMemoryStore.create();

  @AfterEach
  void close() {
    store.close();
  }

  @Nested
  class Counters extends CounterContract {
    @Override
    protected ReplicatedStore store(int number) {
      return store;
    }
  }

  @Nested
  class Barriers extends BarrierContract {
    @Override
    protected ReplicatedStore store(int number) {
      return store;
    }
  }

  @Nested
  class Queues extends QueueContract {
    @Override
    protected ReplicatedStore store(int number) {
      return store;
    }
  }
}
