package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.FaultyStore.Fault;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Races whose timing a caller of a recipe cannot control. */
class AcquisitionTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final Process process = new Process(store, clock);
  private final BoundSession session = process.session(process.store, Duration.ofSeconds(9));
  private final RecipeKeys keys = RecipeKind.SEMAPHORE.keys("s");

  @AfterEach
  void close() {
    process.close();
    store.close();
  }

  /** Predecessors that run an action when the waiter checks whether it has to wait. */
  private record Interfering(Predecessors predecessors, Runnable interference)
      implements Predecessors {
    @Override
    public KeyRange range() {
      return predecessors.range();
    }

    @Override
    public RangeOptions read(RangeOptions options) {
      interference.run();
      return predecessors.read(options);
    }

    @Override
    public long share(Bytes value) {
      return predecessors.share(value);
    }

    @Override
    public long space() {
      return predecessors.space();
    }
  }

  @Test
  void enter_interruptedWhileCheckingPredecessors_deletesItsKeyOnce() {
    store.kv().put(keys.key("another"), Bytes.empty());
    Bytes key = keys.ticket(session.sessionLease());
    Acquisition[] acquisition = new Acquisition[1];
    Runnable interrupt =
        () -> {
          process.network.next(Fault.EXECUTED_LATE);
          acquisition[0].abandon(new UnavailableException("interrupted"));
        };
    Predecessors predecessors = new Interfering(new Predecessors.All(keys.all()), interrupt);
    acquisition[0] =
        new Acquisition(new QueuedKey(session, key, Bytes.empty(), predecessors), Mode.IMMEDIATE);

    acquisition[0].enter();

    assertThat(acquisition[0].outcome()).isCompletedExceptionally();
    assertThat(keys.ticket(session.sessionLease()))
        .as("a different key while the delete of this one is in flight")
        .isNotEqualTo(key);
  }

  /** The caller's timeout may elapse before the store responds, even for a free lock. */
  @Test
  void enter_timeoutElapsed_isHeldIfCapacityRemains() {
    store.kv().put(keys.key("another"), Bytes.utf8("1"));

    assertThat(enteredTooLate(2).outcome()).isCompletedWithValue(true);
    assertThat(enteredTooLate(1).outcome()).isCompletedWithValue(false);
  }

  private Acquisition enteredTooLate(int permits) {
    Bytes key = keys.ticket(session.sessionLease());
    Predecessors others = new Predecessors.Permits(keys.all(), permits, 3);
    QueuedKey place = new QueuedKey(session, key, Bytes.utf8("" + permits), others);
    Acquisition acquisition = new Acquisition(place, Mode.WAIT);
    acquisition.stopWaiting();
    acquisition.enter();
    return acquisition;
  }

  @Test
  void enter_sessionHoldsTooMuch_failsAndDeletesItsKey() {
    for (int i = 0; i < SessionLease.DEPENDENTS_MAX; i++) {
      session
          .sessionLease()
          .add(
              new SessionLease.Dependent() {
                @Override
                public void onLeaseEnd(LossReason reason) {}
              });
    }
    Bytes key = keys.ticket(session.sessionLease());
    Acquisition acquisition =
        new Acquisition(
            new QueuedKey(session, key, Bytes.empty(), new Predecessors.All(keys.all())),
            Mode.WAIT);

    acquisition.enter();

    assertThat(acquisition.outcome())
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(OverloadedException.class);
    assertThat(keys.ticket(session.sessionLease())).isEqualTo(key);
  }
}
