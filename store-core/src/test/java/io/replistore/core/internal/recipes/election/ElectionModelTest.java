package io.replistore.core.internal.recipes.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.FaultyStore;
import io.replistore.core.internal.recipes.FaultyStore.Fault;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.internal.recipes.lock.QueueHistory;
import io.replistore.core.internal.recipes.lock.QueueKind;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Candidates in several processes randomly resign, pause, are partitioned, lose responses and are
 * deposed, in virtual time on one thread. There are never two leaders, guarded writes are in token
 * order, observers never see an earlier leader, and every candidate can lead once the faults stop.
 */
class ElectionModelTest {
  private static final int SEEDS = 5;
  private static final int STEPS = 300;

  @Test
  void randomFaults_atMostOneLeader() {
    Integer only = Integer.getInteger("replistore.seed");
    int elections = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Run run = new Run(only == null ? seed : only);
      try {
        run.run();
      } catch (AssertionError e) {
        throw new AssertionError("-Dreplistore.seed=" + run.seed + ": " + e.getMessage(), e);
      }
      elections += run.candidates.stream().mapToInt(c -> c.calls().size()).sum();
    }
    assertThat(elections).isGreaterThan(SEEDS * 20);
  }

  private static final class Run {
    final int seed;
    final List<RecordingCandidate> candidates = new ArrayList<>();

    private final Random random;
    private final ManualTicker clock = new ManualTicker();
    private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
    private final QueueHistory history = new QueueHistory(store, QueueKind.LOCK);
    private final List<Process> processes = new ArrayList<>();
    private final List<Candidacy> candidacies = new ArrayList<>();
    private final List<Leader> observed = new ArrayList<>();

    Run(int seed) {
      this.seed = seed;
      this.random = new Random(seed);
      store.coordination().election("e").observe(leader -> leader.ifPresent(observed::add));
      for (int i = 0; i < 3; i++) {
        Process process = new Process(store, clock);
        RecordingCandidate candidate = new RecordingCandidate();
        processes.add(process);
        candidates.add(candidate);
        candidacies.add(process.recipes().election("e").join("c" + i, candidate));
      }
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
      int i = random.nextInt(processes.size());
      FaultyStore network = processes.get(i).network;
      int dice = random.nextInt(100);
      if (dice < 30) {
        clock.advance(Duration.ofMillis(random.nextInt(2_000)));
      } else if (dice < 45) {
        candidacies.get(i).leadership().ifPresent(Leadership::resign);
      } else if (dice < 65) {
        write(candidates.get(i));
      } else if (dice < 70) {
        processes.get(i).ticker.pause();
      } else if (dice < 78) {
        processes.get(i).ticker.wakeUp();
      } else if (dice < 86) {
        network.setUnreachable(dice < 80);
      } else if (dice < 91) {
        network.next(Fault.values()[random.nextInt(Fault.values().length)]);
      } else if (dice < 95) {
        network.executeLate();
      } else {
        depose();
      }
    }

    /** A write that the candidate prepared while it was leader, if it ever was. */
    private void write(RecordingCandidate candidate) {
      if (!candidate.calls().isEmpty()) {
        Leadership believed = candidate.leadership();
        Bytes token = Bytes.utf8(believed.token().toString());
        store.txn().when(believed.guard()).then(Op.put(QueueHistory.GUARDED, token)).commit();
      }
    }

    private void depose() {
      Optional<Leader> leader = store.coordination().election("e").leader();
      leader.ifPresent(found ->
          store
              .kv()
              .range(KeyRange.prefix("/coordination/election/e/"), o -> o)
              .keyValues()
              .stream()
              .filter(key -> key.createRevision().value() == found.token().value())
              .forEach(key -> store.kv().delete(key.key())));
    }

    private void check() {
      history.throwIfViolated();
      assertThat(candidacies.stream().filter(c -> c.leadership().isPresent()).count())
          .isLessThanOrEqualTo(1);
      assertThat(observed.stream().map(Leader::token)).isSorted();
      for (RecordingCandidate candidate : candidates) {
        for (int call = 0; call < candidate.calls().size(); call++) {
          String expected = call % 2 == 0 ? "elected" : "revoked";
          assertThat(candidate.calls().get(call)).startsWith(expected);
        }
      }
    }

    /** Stops the faults. Each leader then resigns, until every candidate has led. */
    private void finish() {
      for (Process process : processes) {
        process.network.heal();
        process.network.executeLate();
        process.ticker.wakeUp();
      }
      clock.advance(Duration.ofSeconds(16));
      List<Integer> before = candidates.stream().map(c -> c.calls().size()).toList();
      for (int turn = 0; turn < processes.size(); turn++) {
        check();
        Candidacy leading =
            candidacies.stream().filter(c -> c.leadership().isPresent()).findFirst().orElseThrow();
        leading.leadership().orElseThrow().resign();
      }
      for (int i = 0; i < candidates.size(); i++) {
        assertThat(candidates.get(i).calls().size()).isGreaterThan(before.get(i));
      }
      candidacies.forEach(Candidacy::close);
      assertThat(history.size()).isZero();
    }
  }
}
