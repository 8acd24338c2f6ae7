package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.election.ElectionContract;
import io.replistore.core.internal.recipes.ephemeral.EphemeralKeyContract;
import io.replistore.core.internal.recipes.job.JobContract;
import io.replistore.core.internal.recipes.lock.LockContract;
import io.replistore.core.internal.recipes.lock.ReadWriteLockContract;
import io.replistore.core.internal.recipes.lock.SemaphoreContract;
import io.replistore.core.internal.recipes.partition.PartitionContract;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The recipe contracts on an in-memory store with a manual clock. */
class InMemoryRecipesTest {
  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));

  @AfterEach
  void close() {
    store.close();
  }

  @Nested
  class SteppedDeletes extends SteppedDeleteContract {
    @Override
    protected ReplicatedStore store() {
      return store;
    }

    /** Not in the contract, because the empty range is outside the test client's role. */
    @Test
    void emptyRange_deletesNothing() {
      store.kv().put("k", "");

      assertThat(store().kv().deleteInSteps(KeyRange.none()).deleted()).isZero();
    }

    /** Not in the contract, because a namespace cannot compact. */
    @Test
    void compactionAndFasterWriterAfterEachStep_doNotPreventTheEnd_S4_5() {
      putHundreds("k/a", 25);

      deleteInSteps(() -> {
        assertThat(steps).hasSizeLessThan(5);
        putHundreds("k/b" + steps.size(), 15);
        store.kv().compact(store.status().revision());
      });

      assertThat(count("k/a")).isZero();
    }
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
  class Jobs extends JobContract {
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
