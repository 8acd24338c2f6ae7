package io.replistore.conformance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CompactedException;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.NeedsManySeeds;
import org.junit.jupiter.api.Test;

/** The random test passes when the model is compared with itself, and detects injected faults. */
@NeedsManySeeds
class ModelTestSelfTest extends ModelTest {
  private StoreUnderTest store = new ModelStore(StoreLimits.DEFAULT);

  @Override
  protected ReplicatedStore open(StoreLimits limits) {
    throw new UnsupportedOperationException("the model is no full store");
  }

  @Override
  StoreUnderTest openUnderTest(StoreLimits limits) {
    store = new ModelStore(limits);
    return store;
  }

  @Override
  protected boolean isDurable() {
    return true;
  }

  @Override
  StoreUnderTest reopenUnderTest(StoreLimits limits) {
    return store;
  }

  @Test
  void run_wrongError_differs() {
    assertDetects(
        Saboteur.throwing(
            new ModelStore(StoreLimits.DEFAULT),
            "range",
            e -> new CompactedException(Revision.of(1), Revision.of(2))));
  }

  @Test
  void run_eventsLost_differs() {
    assertDetects(
        Saboteur.signalling(
            new ModelStore(StoreLimits.DEFAULT),
            (signal, listener) -> {
              if (!(signal instanceof WatchSignal.Events)) {
                listener.onSignal(signal);
              }
            }));
  }

  private static void assertDetects(StoreUnderTest store) {
    RandomRun run = new RandomRun(1, StoreLimits.DEFAULT, store);
    assertThatThrownBy(() -> run.run(1_000))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("seed 1, step ");
  }
}
