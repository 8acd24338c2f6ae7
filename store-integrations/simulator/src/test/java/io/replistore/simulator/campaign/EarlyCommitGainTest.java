package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.PlantedBug;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.PairedRuns.Measured;
import io.replistore.simulator.campaign.PairedRuns.Results;
import io.replistore.simulator.campaign.fault.Slowness;
import io.replistore.simulator.device.World;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Early commits must beat waiting for the leader. The test compares the mean latency of reads and
 * writes in {@link PairedRuns}, with that of a store whose leaders promise nothing.
 */
@NeedsManySeeds
class EarlyCommitGainTest {
  private static final PlantedBug NO_PROMISES =
      new PlantedBug(
          "no-promises",
          List.of(
              "raft/internal/io/jraft/commit/EarlyCommit",
              "- VOTERS_MAX = 3;",
              "+ VOTERS_MAX = 0;"));

  private static final String SAMPLE = "^(IMPORT_ON_LEADER UP|SLOW_FOLLOWER_SYNCS SILENT) 1 ms$";

  private static final String LEADER_GET = "ms per get on leader";
  private static final String FOLLOWER_GET = "ms per get on follower";
  private static final String FOLLOWER_PUT = "ms per put on follower";

  private static final List<Situation> SITUATIONS = new ArrayList<>();

  static {
    for (Trouble trouble : Trouble.values()) {
      for (Third third : Third.values()) {
        SITUATIONS.add(new Situation(trouble, third, 1));
        SITUATIONS.add(new Situation(trouble, third, 60));
      }
    }
  }

  private static PairedRuns<Situation> pairs;

  private enum Trouble {
    NONE,
    /** Large values keep the links of 10 Mbit/s busy. */
    IMPORT_ON_LEADER,
    IMPORT_ON_FOLLOWER,
    /** An import on the leader while only the link to the third voter is slow. */
    ONE_SLOW_LINK,
    PACKET_LOSS,
    SLOW_SYNCS,
    SLOW_LEADER_SYNCS,
    SLOW_FOLLOWER_SYNCS,
    FOLLOWER_SYNC_SPIKES,
    HUNG_FOLLOWER_SYNCS;

    /** The known cost of troubles that no member can foresee. */
    int toleratedMillis() {
      return switch (this) {
        case PACKET_LOSS -> 20; // A promise is one more packet that can stall its connection.
        case FOLLOWER_SYNC_SPIKES -> 5; // Reads wait for the decline at the start of each spike.
        default -> 0;
      };
    }
  }

  /** The state of the voter that gets no requests. */
  private enum Third {
    UP,
    KILLED,
    /** Its connections stay open, as after a power failure. */
    SILENT
  }

  private record Situation(Trouble trouble, Third third, int roundTripMillis) {
    @Override
    public String toString() {
      return trouble + " " + third + " " + roundTripMillis + " ms";
    }
  }

  @BeforeAll
  static void startWorkers(@TempDir Path classes) throws IOException {
    pairs = new PairedRuns<>(Scenario.class, SITUATIONS, NO_PROMISES, classes);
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
  void earlyCommits_inAnyTrouble_delayNeitherReadsNorWrites(Situation situation) {
    Results results = pairs.run(situation);

    assertThat(Stream.of(LEADER_GET, FOLLOWER_GET, FOLLOWER_PUT).map(results::of))
        .allMatch(
            latency -> latency.cost() <= latency.spread() + situation.trouble.toleratedMillis());
  }

  /** This also shows that the two workers differ. */
  @Test
  void earlyCommits_onAHealthyCluster_saveARoundTrip() {
    Measured put = pairs.run(new Situation(Trouble.NONE, Third.UP, 60)).of(FOLLOWER_PUT);

    assertThat(put.cost()).isLessThan(-55);
  }

  /** One run. Requests arrive at random times, whether or not the earlier ones have ended. */
  static class Scenario {
    private static final Duration LENGTH = Duration.ofSeconds(20);
    private static final int LINK_BYTES_PER_SECOND = 1_250_000;

    private Simulation simulation;
    private Duration end;
    private SimulatedMember leader;
    private List<SimulatedMember> followers;

    @Simulated
    void run(Simulation started) {
      simulation = started;
      Situation situation = PairedRuns.situationOf(simulation, SITUATIONS);
      SimulatedCluster cluster = simulation.cluster(o -> o);
      leader = cluster.leader();
      followers = cluster.members().stream().filter(member -> member != leader).toList();
      Duration delay = Duration.ofMillis(situation.roundTripMillis).dividedBy(2);
      for (SimulatedMember follower : followers) {
        simulation.network().delay(leader, follower, delay, delay);
        simulation.network().delay(follower, leader, delay, delay);
      }
      simulation.sleep(Duration.ofSeconds(2));
      switch (situation.third) {
        case UP -> {}
        case KILLED -> Internals.killProcess(followers.getLast());
        case SILENT -> simulation.network().isolate(followers.getLast());
      }
      simulation.sleep(Duration.ofSeconds(2));

      end = simulation.elapsed().plus(LENGTH);
      cause(situation.trouble, cluster.members());
      ReplicatedStore onLeader = leader.store();
      ReplicatedStore onFollower = followers.getFirst().store();
      Stream.of(
              measure(LEADER_GET, 200, () -> onLeader.async().kv().get("other")),
              measure(FOLLOWER_GET, 200, () -> onFollower.async().kv().get("other")),
              measure(FOLLOWER_PUT, 600, () -> onFollower.async().kv().put("small", "1")))
          .toList()
          .forEach(CompletableFuture::join);
      cluster.members().stream().filter(SimulatedMember::isUp).forEach(SimulatedMember::kill);
    }

    private void cause(Trouble trouble, List<SimulatedMember> all) {
      switch (trouble) {
        case NONE -> {}
        case IMPORT_ON_LEADER -> importOn(leader, followers);
        case IMPORT_ON_FOLLOWER -> importOn(followers.getFirst(), followers);
        case ONE_SLOW_LINK -> importOn(leader, List.of(followers.getLast()));
        case PACKET_LOSS ->
            followers.forEach(follower -> simulation.network().drop(leader, follower, 0.02));
        case SLOW_SYNCS -> all.forEach(fault(Slowness.SLOW_SYNCS));
        case SLOW_LEADER_SYNCS -> fault(Slowness.SLOW_SYNCS).accept(leader);
        case SLOW_FOLLOWER_SYNCS -> followers.forEach(fault(Slowness.SLOW_SYNCS));
        case FOLLOWER_SYNC_SPIKES -> followers.forEach(fault(Slowness.SYNC_SPIKES));
        case HUNG_FOLLOWER_SYNCS -> followers.forEach(fault(Slowness.HUNG_SYNCS));
      }
    }

    private Consumer<SimulatedMember> fault(Slowness slowness) {
      return slowness.fault(simulation, followers, PairedRuns.roundOf(simulation, SITUATIONS));
    }

    /** Keeps the links to the {@code slow} followers busy for half of the time. */
    private void importOn(SimulatedMember member, List<SimulatedMember> slow) {
      for (SimulatedMember follower : slow) {
        World.current()
            .fabric()
            .link(leader.name(), follower.name())
            .throttle(LINK_BYTES_PER_SECOND);
      }
      ReplicatedStore store = member.store();
      Bytes value = Bytes.of(new byte[1_000_000]);
      new Thread(
              () -> {
                while (simulation.elapsed().compareTo(end) < 0) {
                  var _ = store.async().kv().put("large", value);
                  simulation.sleep(Duration.ofMillis(1_600));
                }
              })
          .start();
    }

    /** Reports the mean latency. A request that fails counts with the time until then. */
    private CompletableFuture<?> measure(
        String name, int pauseMillisMax, Supplier<CompletableFuture<?>> request) {
      // Both runs of a seed send at the same times, however their schedules differ.
      Random pauses = new Random(simulation.seed() + name.hashCode());
      Runnable requests =
          () -> {
            List<CompletableFuture<Duration>> latencies = new ArrayList<>();
            while (simulation.elapsed().compareTo(end) < 0) {
              simulation.sleep(Duration.ofMillis(pauses.nextInt(pauseMillisMax)));
              Duration began = simulation.elapsed();
              latencies.add(request.get().handle((_, _) -> simulation.elapsed().minus(began)));
            }
            long nanos = latencies.stream().mapToLong(latency -> latency.join().toNanos()).sum();
            PairedRuns.report(name, nanos / 1e6 / latencies.size());
          };
      return CompletableFuture.runAsync(requests, task -> new Thread(task).start());
    }
  }
}
