package io.replistore.core.internal.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.barrier.BarrierContract;
import io.replistore.core.internal.recipes.number.CounterContract;
import io.replistore.core.internal.recipes.queue.QueueContract;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;

/** The recipe contracts in a namespace of an in-memory store. */
class NamespaceManyClientsTest {
  private final ReplicatedStore whole = InMemoryStore.create();
  private final ReplicatedStore store = whole.namespace("/part/");

  @AfterEach
  void close() {
    whole.close();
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
