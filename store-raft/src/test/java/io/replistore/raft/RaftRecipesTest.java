package io.replistore.raft;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.internal.recipes.KeyTtlContract;
import io.replistore.core.internal.recipes.SteppedDeleteContract;
import io.replistore.core.internal.recipes.admin.AdminContract;
import io.replistore.core.internal.recipes.election.ElectionContract;
import io.replistore.core.internal.recipes.ephemeral.EphemeralKeyContract;
import io.replistore.core.internal.recipes.job.JobContract;
import io.replistore.core.internal.recipes.lock.LockContract;
import io.replistore.core.internal.recipes.lock.ReadWriteLockContract;
import io.replistore.core.internal.recipes.lock.SemaphoreContract;
import io.replistore.core.internal.recipes.partition.PartitionContract;
import io.replistore.raft.testing.TestCluster;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/** The recipe contracts on a follower of a three-member cluster, each test under its own prefix. */
class RaftRecipesTest {
  private static final AtomicInteger parts = new AtomicInteger();
  private static TestCluster cluster;

  @BeforeAll
  static void open() {
    // Avoid leader changes, which would exhaust the short timeouts of some requests.
    cluster = TestCluster.open(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(10))));
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  private static ReplicatedStore newPart() {
    String prefix = "/part-" + parts.incrementAndGet() + "/";
    return cluster.followers().get(0).store().namespace(prefix);
  }

  @Nested
  class SteppedDeletes extends SteppedDeleteContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Repairs extends AdminContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class KeyTtls extends KeyTtlContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Locks extends LockContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class ReadWriteLocks extends ReadWriteLockContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Semaphores extends SemaphoreContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Elections extends ElectionContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Jobs extends JobContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Partitions extends PartitionContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class EphemeralKeys extends EphemeralKeyContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }
}
