package io.replistore.core.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.recipes.election.ElectionContract;
import io.replistore.core.recipes.ephemeral.EphemeralKeyContract;
import io.replistore.core.recipes.lock.LockContract;
import io.replistore.core.recipes.lock.ReadWriteLockContract;
import io.replistore.core.recipes.lock.SemaphoreContract;
import io.replistore.core.recipes.partition.PartitionContract;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;

/** The recipe contracts on an in-memory store with a manual clock. */
class InMemoryRecipesTest {
  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));

  @AfterEach
  void close() {
    store.close();
  }

  @Nested
  class KeyTtls extends KeyTtlContract {
    @Override
    protected ReplicatedStore store() {
      return store;
    }

    @Override
    protected void letPass(Duration duration) {
      ticker.advance(duration);
    }
  }

  @Nested
  class Locks extends LockContract {
    @Override
    protected ReplicatedStore store() {
      return store;
    }

    @Override
    protected void letPass(Duration duration) {
      ticker.advance(duration);
    }
  }

  @Nested
  class ReadWriteLocks extends ReadWriteLockContract {
    @Override
    protected ReplicatedStore store() {
      return store;
    }

    @Override
    protected void letPass(Duration duration) {
      ticker.advance(duration);
    }
  }

  @Nested
  class Semaphores extends SemaphoreContract {
    @Override
    protected ReplicatedStore store() {
      return store;
    }

    @Override
    protected void letPass(Duration duration) {
      ticker.advance(duration);
    }
  }

  @Nested
  class Elections extends ElectionContract {
    @Override
    protected ReplicatedStore store() {
      return store;
    }

    @Override
    protected void letPass(Duration duration) {
      ticker.advance(duration);
    }
  }

  @Nested
  class Partitions extends PartitionContract {
    @Override
    protected ReplicatedStore store() {
      return store;
    }

    @Override
    protected void letPass(Duration duration) {
      ticker.advance(duration);
    }
  }

  @Nested
  class EphemeralKeys extends EphemeralKeyContract {
    @Override
    protected ReplicatedStore store() {
      return store;
    }

    @Override
    protected void letPass(Duration duration) {
      ticker.advance(duration);
    }
  }

  @Nested
  class EphemeralKeysInANamespace extends EphemeralKeyContract {
    @Override
    protected ReplicatedStore store() {
      return store.namespace("/part/");
    }

    @Override
    protected void letPass(Duration duration) {
      ticker.advance(duration);
    }
  }
}
