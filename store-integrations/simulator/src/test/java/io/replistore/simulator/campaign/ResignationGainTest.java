package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.PlantedBug;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.worker.Outcome;
import io.replistore.simulator.worker.WorkerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Resignations must beat doing nothing. Each seed runs twice, once on a store whose leaders never
 * resign, and the test compares the time without puts.
 *
 * <p>By default, only a sample of the situations runs. {@code -Dreplistore.situations=REGEX}
 * chooses among all of them, and {@code -Dreplistore.seeds} sets the number of pairs for each.
 */
@NeedsManySeeds
class ResignationGainTest {
  private static final PlantedBug NO_RESIGNATIONS =
      new PlantedBug(
          "no-resignations",
          List.of(
              "raft/internal/control/health/Resignation",
              "- isResigning.compareAndSet(false, true)",
              "+ false"));

  private static final String SAMPLE = "^SLOW_SYNCS (ALL|LEADER_BESIDE_ONE)$";
  private static final int SEEDS = Integer.getInteger("replistore.seeds", 3);
  private static final long FIRST_SEED = Long.getLong("replistore.seed", 1);

  /** A few runs can agree by chance, so their spread alone would be too strict a bound. */
  private static final double SECONDS_TOLERATED = 1;

  private static final List<Situation> SITUATIONS =
      Stream.of(Slowness.values())
          .flatMap(slowness -> Stream.of(Place.values()).map(at -> new Situation(slowness, at)))
          .toList();

  private static WorkerProcess resigning;
  private static WorkerProcess staying;

  /** Which of three voters are slow. "Beside one" means that the third voter is away. */
  private enum Place {
    LEADER(1, false),
    LEADER_AND_FOLLOWER(2, false),
    ALL(3, false),
    LEADER_BESIDE_ONE(1, true),
    ALL_BESIDE_ONE(2, true);

    private final int slowMembers;
    private final boolean isOneAway;

    Place(int slowMembers, boolean isOneAway) {
      this.slowMembers = slowMembers;
      this.isOneAway = isOneAway;
    }
  }

  private record Situation(Slowness slowness, Place place) {
    @Override
    public String toString() {
      return slowness + " " + place;
    }
  }

  /** The seconds without puts of the same seeds, with and without resignations. */
  private record Runs(List<Double> with, List<Double> without) {
    double cost() {
      return mean(with) - mean(without);
    }

    /**
     * Two standard errors of the runs without resignations. The spread of the differences would
     * excuse a rare but large cost.
     */
    double spread() {
      double squares = without.stream().mapToDouble(run -> Math.pow(run - mean(without), 2)).sum();
      return 2 * Math.sqrt(squares / Math.max(1, without.size() - 1) / without.size());
    }

    private static double mean(List<Double> seconds) {
      return seconds.stream().mapToDouble(run -> run).average().orElseThrow();
    }
  }

  @BeforeAll
  static void startWorkers(@TempDir Path classes) throws IOException {
    resigning = new WorkerProcess();
    staying = PlantedBugSearch.startWorker(NO_RESIGNATIONS, classes);
  }

  @AfterAll
  static void stopWorkers() {
    Stream.of(resigning, staying).forEach(WorkerProcess::close);
  }

  static Stream<Situation> situations() {
    Pattern wanted = Pattern.compile(System.getProperty("replistore.situations", SAMPLE));
    return SITUATIONS.stream().filter(situation -> wanted.matcher(situation.toString()).find());
  }

  @ParameterizedTest
  @MethodSource("situations")
  void resignations_inAnySlowness_costNoMoreThanTheySave(Situation situation) {
    Runs runs = compare(situation);

    assertThat(runs.cost())
        .as("seconds without puts that resignations add")
        .isLessThanOrEqualTo(runs.spread() + SECONDS_TOLERATED);
  }

  /** Also shows that the two workers differ. */
  @Test
  void resignations_leaderReadsSlowly_saveTime() {
    assertThat(compare(new Situation(Slowness.SLOW_READS, Place.LEADER)).cost()).isNegative();
  }

  private static Runs compare(Situation situation) {
    Runs runs =
        new Runs(secondsWithoutPuts(resigning, situation), secondsWithoutPuts(staying, situation));
    System.out.printf(
        "%-36s cost %+5.1f s, spread %4.1f s, %s%n", situation, runs.cost(), runs.spread(), runs);
    return runs;
  }

  private static List<Double> secondsWithoutPuts(WorkerProcess worker, Situation situation) {
    String test =
        "[engine:junit-jupiter]/[class:%s]/[method:run(%s)]"
            .formatted(Scenario.class.getName(), Simulation.class.getName());
    List<Double> seconds = new ArrayList<>();
    for (long round = FIRST_SEED; round < FIRST_SEED + SEEDS; round++) {
      long seed = round * SITUATIONS.size() + SITUATIONS.indexOf(situation);
      Outcome outcome = worker.run(test, seed, 30);
      assertThat(outcome.failure()).as("the failure of seed %d", seed).isNull();
      String result = outcome.output().replaceAll("(?s).*" + Scenario.RESULT + "(\\d+).*", "$1");
      seconds.add(Long.parseLong(result) / 100 / 10.0);
    }
    return seconds;
  }

  /** One run with default options, in which each member puts a few keys per second. */
  static class Scenario {
    static final String RESULT = "milliseconds without puts: ";

    /** A shorter gap between two acknowledged puts is latency, and no outage. */
    private static final Duration GAP_MIN = Duration.ofSeconds(1);

    private Simulation simulation;
    private Duration lastPut = Duration.ZERO;
    private Duration withoutPuts = Duration.ZERO;

    @Simulated
    void run(Simulation started) {
      simulation = started;
      Situation situation = SITUATIONS.get((int) (simulation.seed() % SITUATIONS.size()));
      SimulatedCluster cluster =
          simulation.cluster(o -> o.application(store -> new Thread(() -> put(store)).start()));
      List<SimulatedMember> members = new ArrayList<>(cluster.members());
      members.add(0, members.remove(members.indexOf(cluster.leader())));
      if (situation.place.isOneAway) {
        members.get(2).stop();
      }
      simulation.sleep(Duration.ofSeconds(2));
      withoutPuts = Duration.ZERO;

      Consumer<SimulatedMember> fault = situation.slowness.draw(simulation, members);
      members.subList(0, situation.place.slowMembers).forEach(fault);
      // A leader needs most of a minute to conclude that it loses packets.
      simulation.sleep(Duration.ofSeconds(situation.slowness == Slowness.PACKET_LOSS ? 120 : 40));
      if (situation.place.isOneAway) {
        members.get(2).restart();
      }
      simulation.sleep(Duration.ofSeconds(20));

      endGap();
      System.out.println(RESULT + withoutPuts.toMillis());
      members.forEach(SimulatedMember::kill);
    }

    private void put(ReplicatedStore store) {
      Dice dice = new Dice(simulation);
      while (true) {
        dice.sleepUpTo(800);
        try {
          store.kv().put("/keys/" + simulation.random().nextInt(1_000), "value");
          endGap();
        } catch (StoreException e) {
          // The gap continues.
        }
      }
    }

    private synchronized void endGap() {
      Duration gap = simulation.elapsed().minus(lastPut);
      lastPut = simulation.elapsed();
      if (gap.compareTo(GAP_MIN) > 0) {
        withoutPuts = withoutPuts.plus(gap.minus(GAP_MIN));
      }
    }
  }
}
