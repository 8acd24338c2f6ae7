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
import io.replistore.simulator.campaign.PairedRuns.Measured;
import io.replistore.simulator.campaign.fault.Slowness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Resignations must beat doing nothing. The test compares the time without puts in {@link
 * PairedRuns}, with that of a store whose leaders never resign.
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

  private static final String SAMPLE = "^(VERY_SLOW_SYNCS LEADER|SLOW_SYNCS LEADER_BESIDE_ONE)$";
  private static final String GAPS = "seconds without puts";

  private static final List<Situation> SITUATIONS =
      Stream.of(Slowness.values())
          .flatMap(slowness -> Stream.of(Place.values()).map(at -> new Situation(slowness, at)))
          .toList();

  private static PairedRuns<Situation> pairs;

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

  @BeforeAll
  static void startWorkers(@TempDir Path classes) throws IOException {
    pairs = new PairedRuns<>(Scenario.class, SITUATIONS, NO_RESIGNATIONS, classes);
  }

  @AfterAll
  static void stopWorkers() {
    pairs.close();
  }

  static Stream<Situation> situations() {
    return pairs.chosen(SAMPLE);
  }

  @ParameterizedTest
  @MethodSource("situations")
  void resignations_inAnySlowness_costNoMoreThanTheySave(Situation situation) {
    Measured runs = pairs.run(situation).of(GAPS);

    assertThat(runs.cost())
        .as("seconds without puts that resignations add")
        .isLessThanOrEqualTo(runs.spread());
  }

  /** This also shows that the two workers differ. */
  @ParameterizedTest
  @EnumSource(names = {"SLOW_READS", "HUNG_SYNCS"})
  void resignations_onlyTheLeaderIsSlow_saveTime(Slowness slowness) {
    Measured runs = pairs.run(new Situation(slowness, Place.LEADER)).of(GAPS);

    assertThat(runs.cost()).isLessThan(-runs.spread());
  }

  /**
   * One run, in which each member keeps putting keys. Its result is the mean of the members that
   * stay up.
   */
  static class Scenario {
    private final Map<String, Gaps> gaps = new HashMap<>();
    private Simulation simulation;

    @Simulated
    void run(Simulation started) {
      simulation = started;
      Situation situation = PairedRuns.situationOf(simulation, SITUATIONS);
      List<SimulatedMember> members = startWithLeaderFirst(situation);
      List<SimulatedMember> present = members.subList(0, situation.place.isOneAway ? 2 : 3);
      if (situation.place.isOneAway) {
        members.get(2).stop();
      }
      simulation.sleep(Duration.ofSeconds(2));
      present.forEach(member -> gaps.put(member.name(), new Gaps(simulation)));

      long round = PairedRuns.roundOf(simulation, SITUATIONS);
      members
          .subList(0, situation.place.slowMembers)
          .forEach(situation.slowness.fault(simulation, members, round));
      // A leader needs most of a minute to conclude that it loses packets.
      simulation.sleep(Duration.ofSeconds(situation.slowness == Slowness.PACKET_LOSS ? 120 : 40));
      if (situation.place.isOneAway) {
        members.get(2).restart();
      }
      simulation.sleep(Duration.ofSeconds(20));

      gaps.values().forEach(Gaps::end);
      long millis = gaps.values().stream().mapToLong(one -> one.totalMillis).sum() / gaps.size();
      PairedRuns.report(GAPS, millis / 1_000.0);
      members.forEach(SimulatedMember::kill);
    }

    private List<SimulatedMember> startWithLeaderFirst(Situation situation) {
      // Two followers hide a leader's hung disk until the unwritten entries have filled its memory.
      boolean fillsMemory = situation.equals(new Situation(Slowness.HUNG_SYNCS, Place.LEADER));
      String value = "v".repeat(fillsMemory ? 64 << 10 : 8);
      SimulatedCluster cluster =
          simulation.cluster(o ->
              o.config(c -> fillsMemory ? c.memoryBytes(128 << 20) : c)
                  .application(store -> new Thread(() -> put(store, value)).start()));
      List<SimulatedMember> members = new ArrayList<>(cluster.members());
      members.add(0, members.remove(members.indexOf(cluster.leader())));
      return members;
    }

    private void put(ReplicatedStore store, String value) {
      Dice dice = new Dice(simulation);
      String member = store.cluster().self().name();
      while (true) {
        dice.sleepUpTo(800);
        try {
          store.kv().put("/keys/" + simulation.random().nextInt(1_000), value);
          Optional.ofNullable(gaps.get(member)).ifPresent(Gaps::end);
        } catch (StoreException e) {
          // The gap continues.
        }
      }
    }
  }

  /** Adds up the gaps between the acknowledged puts of one member. */
  private static final class Gaps {
    /** So much of each gap is the writer's pause and the usual latency. */
    private static final long MILLIS_IGNORED = 1_000;

    private final Simulation simulation;
    private long lastMillis;
    private long totalMillis;

    Gaps(Simulation simulation) {
      this.simulation = simulation;
      lastMillis = simulation.elapsed().toMillis();
    }

    void end() {
      long now = simulation.elapsed().toMillis();
      totalMillis += Math.max(0, now - lastMillis - MILLIS_IGNORED);
      lastMillis = now;
    }
  }
}
