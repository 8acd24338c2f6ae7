package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.recipes.FaultyStore;
import io.replistore.core.internal.recipes.FaultyStore.Fault;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Processes randomly acquire and release while they are paused, are partitioned, lose responses and
 * lose leases, in virtual time on one thread. At each step, every process that considers itself a
 * holder is one according to the store. A guarded write succeeds only while its entry holds. Once
 * the faults stop, every waiter acquires and no key is left.
 */
@NeedsManySeeds
class QueueModelTest {
  private static final int SEEDS = 8;
  private static final int STEPS = 400;

  @ParameterizedTest
  @EnumSource(QueueKind.class)
  void randomUse_holdersMatchTheStore(QueueKind kind) {
    Integer only = Integer.getInteger("replistore.seed");
    int held = 0;
    int lost = 0;
    int writes = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Run run = new Run(only == null ? seed : only, kind);
      try {
        run.run();
      } catch (AssertionError e) {
        throw new AssertionError(
            kind + ", -Dreplistore.seed=" + run.seed + ": " + e.getMessage(), e);
      }
      held += run.held;
      lost += run.lost;
      writes += run.history.writes();
    }
    assertThat(held).isGreaterThan(SEEDS * 20);
    assertThat(lost).isGreaterThan(SEEDS);
    assertThat(writes).isGreaterThan(SEEDS * 5);
  }

  private static final class Run {
    private static final Duration TTL = Duration.ofMillis(900);

    /** Longer than any delay. */
    private static final Duration SETTLE = Duration.ofSeconds(6);

    private static final int PLACES_MAX = 8;

    final long seed;
    final QueueHistory history;
    int held;
    int lost;

    private final QueueKind kind;
    private final Random random;
    private final ManualTicker clock = new ManualTicker();
    private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
    private final List<Process> processes = new ArrayList<>();
    private final List<BoundSession> sessions = new ArrayList<>();
    private final List<Acquisition> places = new ArrayList<>();
    private final List<LockHandle.Lock> everHeld = new ArrayList<>();

    Run(long seed, QueueKind kind) {
      this.seed = seed;
      this.kind = kind;
      this.random = new Random(seed);
      this.history = new QueueHistory(store, kind);
      for (int i = 0; i < 3; i++) {
        processes.add(new Process(store, clock));
        sessions.add(open(i));
      }
    }

    private BoundSession open(int process) {
      return processes.get(process).session(processes.get(process).store, TTL);
    }

    void run() {
      for (int step = 0; step < STEPS; step++) {
        step();
        check();
      }
      finish();
      store.close();
    }

    private void step() {
      int process = random.nextInt(processes.size());
      FaultyStore network = processes.get(process).network;
      int dice = random.nextInt(100);
      if (dice < 25) {
        enter(process);
      } else if (dice < 45) {
        release();
      } else if (dice < 48) {
        abandon();
      } else if (dice < 68) {
        write();
      } else if (dice < 82) {
        clock.advance(Duration.ofMillis(random.nextInt(200)));
      } else if (dice < 84) {
        processes.get(process).ticker.pause();
      } else if (dice < 88) {
        processes.get(process).ticker.wakeUp();
      } else if (dice < 92) {
        network.setUnreachable(dice < 89);
      } else if (dice < 95) {
        network.next(any(Fault.values()));
      } else if (dice < 97) {
        network.executeLate();
      } else {
        takeAway(process);
      }
    }

    private <T> T any(T[] values) {
      return values[random.nextInt(values.length)];
    }

    private void enter(int process) {
      if (!sessions.get(process).isAlive()) {
        sessions.set(process, open(process));
      }
      places.removeIf(Acquisition::isEnded);
      if (places.size() < PLACES_MAX) {
        Mode mode = random.nextInt(4) == 0 ? any(Mode.values()) : Mode.WAIT;
        Acquisition acquisition = kind.acquisition(sessions.get(process), random, mode);
        places.add(acquisition);
        acquisition.loss().add(reason -> lost++);
        acquisition.outcome().whenComplete((isHeld, failure) -> onOutcome(acquisition, isHeld));
        acquisition.enter();
      }
    }

    private void onOutcome(Acquisition acquisition, Boolean isHeld) {
      if (Boolean.TRUE.equals(isHeld)) {
        held++;
        everHeld.add(new LockHandle.Lock("m", acquisition));
        assertThat(history.holders()).contains(acquisition.token().value());
      }
    }

    private void release() {
      List<LockHandle.Lock> now = everHeld.stream().filter(LockHandle::isHeld).toList();
      if (!now.isEmpty()) {
        now.get(random.nextInt(now.size())).close();
      }
    }

    private void abandon() {
      if (!places.isEmpty()) {
        Acquisition acquisition = places.get(random.nextInt(places.size()));
        acquisition.abandon(new HoldLostException(LossReason.CLOSED));
      }
    }

    /** A write prepared by a former holder, which may not have detected the loss. */
    private void write() {
      if (!everHeld.isEmpty()) {
        int newest = everHeld.size() - 1;
        LockHandle.Lock writer = everHeld.get(Math.max(0, newest - random.nextInt(4)));
        Bytes token = Bytes.utf8(writer.token().toString());
        store.txn().when(writer.guard()).then(Op.put(QueueHistory.GUARDED, token)).commit();
      }
    }

    private void takeAway(int process) {
      BoundSession session = sessions.get(process);
      List<KeyValue> keys = places();
      switch (random.nextInt(4)) {
        case 0 -> session.close();
        case 1 -> store.async().leases().revoke(session.lease());
        case 2 -> session.sessionLease().renew();
        default -> {
          if (!keys.isEmpty()) {
            store.kv().delete(keys.get(random.nextInt(keys.size())).key());
          }
        }
      }
    }

    /** The keys of all queue entries. The sessions' own keys must not be deleted. */
    private List<KeyValue> places() {
      return store.kv().range(KeyRange.prefix("/coordination/"), o -> o).keyValues().stream()
          .filter(key -> !key.key().utf8().startsWith("/coordination/session/"))
          .toList();
    }

    private void check() {
      history.throwIfViolated();
      List<Long> believers =
          everHeld.stream()
              .filter(LockHandle::isHeld)
              .map(holder -> holder.token().value())
              .toList();
      assertThat(history.holders()).containsAll(believers);
    }

    /** Stops the faults. */
    private void finish() {
      for (Process process : processes) {
        process.network.heal();
        process.network.executeLate();
        process.ticker.wakeUp();
      }
      clock.advance(SETTLE);
      for (int turn = 0; turn < PLACES_MAX + 1; turn++) {
        check();
        everHeld.stream().filter(LockHandle::isHeld).toList().forEach(LockHandle::close);
      }
      assertThat(places).allMatch(Acquisition::isEnded);
      assertThat(places).allMatch(acquisition -> acquisition.outcome().isDone());
      clock.advance(SETTLE);
      assertThat(history.size()).isZero();
    }
  }
}
