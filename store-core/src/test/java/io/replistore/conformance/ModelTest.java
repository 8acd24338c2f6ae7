package io.replistore.conformance;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import java.util.stream.LongStream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares a store with the model on random puts, reads, transactions, leases, watches and
 * compactions. A durable store is also closed and reopened.
 *
 * <p>A failure reports its seed. {@code -Dreplistore.seed=42} runs only that seed, and {@code
 * -Dreplistore.seeds=1000} runs seeds 1 to 1000.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ModelTest {
  private static final int SEEDS_DEFAULT = 10;
  private static final int ROUNDS = 4;
  // Small, so that some transactions exceed it.
  private static final StoreLimits LIMITS = StoreLimits.builder().txnOpsMax(7).build();

  /** Opens an empty store with these limits; the test closes it. */
  protected abstract ReplicatedStore open(StoreLimits limits);

  /** Whether the store keeps its state when it is closed and reopened. */
  protected boolean isDurable() {
    return false;
  }

  /** Reopens the most recently closed store. */
  protected ReplicatedStore reopen(StoreLimits limits) {
    throw new UnsupportedOperationException("not durable");
  }

  /** The number of requests between reopens. */
  protected int requestCount() {
    return 400;
  }

  static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    return one == null
        ? LongStream.rangeClosed(1, Long.getLong("replistore.seeds", SEEDS_DEFAULT))
        : LongStream.of(one);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void run_randomRequests_matchesModel(long seed) {
    try (RandomRun run = new RandomRun(seed, LIMITS, openUnderTest(LIMITS))) {
      for (int round = 0; round < ROUNDS; round++) {
        run.run(requestCount());
        if (isDurable()) {
          run.reopen(() -> reopenUnderTest(LIMITS));
        }
      }
    }
  }

  StoreUnderTest openUnderTest(StoreLimits limits) {
    return new ApiStore(open(limits));
  }

  StoreUnderTest reopenUnderTest(StoreLimits limits) {
    return new ApiStore(reopen(limits));
  }
}
