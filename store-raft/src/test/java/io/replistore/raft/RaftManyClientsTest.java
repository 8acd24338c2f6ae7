package io.replistore.raft;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.internal.recipes.barrier.BarrierContract;
import io.replistore.core.internal.recipes.number.CounterContract;
import io.replistore.core.internal.recipes.queue.QueueContract;
import io.replistore.raft.testing.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;

/** The recipe contracts, with each client on a different member. */
class RaftManyClientsTest {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  /** Long enough to keep the leader on a busy machine. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);

  private static TestCluster cluster;
  private static int tests;

  @BeforeAll
  static void open() {
    cluster =
        TestCluster.open(o ->
            o.config(c -> c.requestTimeout(REQUEST_TIMEOUT).electionTimeout(ELECTION_TIMEOUT)));
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  /** All tests share one cluster, each with its own keys. */
  @BeforeEach
  void begin() {
    tests++;
  }

  private static ReplicatedStore member(int number) {
    int size = cluster.members().size();
    return cluster.members().get(number % size).store().namespace("/test-" + tests + "/");
  }

  @Nested
  class Counters extends CounterContract {
    @Override
    protected ReplicatedStore store(int number) {
      return member(number);
    }
  }

  @Nested
  class Barriers extends BarrierContract {
    @Override
    protected ReplicatedStore store(int number) {
      return member(number);
    }
  }

  @Nested
  class Queues extends QueueContract {
    @Override
    protected ReplicatedStore store(int number) {
      return member(number);
    }
  }
}
