package io.replistore.conformance;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import java.util.stream.LongStream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A store answers random requests as the model does: puts, reads, transactions, leases, watches and
 * compactions, and if it is durable, closing and opening again.
 *
 * <p>A failure tells its seed. {@code -Dreplistore.seed=42} runs just that one, {@code
 * -Dreplistore.seeds=1000} runs as many from 1 on.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ModelTest {
  private static final int SEEDS_DEFAULT = 10;
  private static final int ROUNDS = 4;
  // Small, so that some transactions exceed it.
  private static final StoreLimits LIMITS = StoreLimits.builder().txnOpsMax(7).build();

  /** Opens an empty store with these limits. It is closed by the test. */
  protected abstract ReplicatedStore open(StoreLimits limits);

  /** Whether a store goes on, when it is opened again, where it was closed. */
  protected boolean isDurable() {
    return false;
  }

  /** Opens the store again that was opened, and then closed, last. */
  protected ReplicatedStore reopen(StoreLimits limits) {
    throw new UnsupportedOperationException("not durable");
  }

  /** How many requests to make between two openings. */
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
  void run_randomRequests_respondsAsModel(long seed) {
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
