package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.recipes.IdleListener;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long a member's {@code close()} takes with open workers and jobs. */
@NeedsProcesses
@Simulated(seeds = 1)
class DrainTimeTest {
  private Simulation simulation;
  private SimulatedMember member;

  @BeforeEach
  void open() {
    simulation = Simulation.current();
    SimulatedCluster cluster = simulation.cluster(o -> o.size(3));
    cluster.awaitHealthy();
    member = cluster.leader();
  }

  private void start(Consumer<Coordination> work) {
    member.call(() -> {
      ReplicatedStore store = member.store();
      store.coordination().queue("q").add("item");
      work.accept(store.coordination());
      return store;
    });
    simulation.sleep(Duration.ofSeconds(3));
  }

  private void startAllKinds(Runnable handler) {
    start(recipes -> {
      recipes.queue("q").worker(claim -> handler.run());
      recipes.schedule("j", Schedule.every(Duration.ofSeconds(1)), run -> handler.run());
      recipes.election("w").worker(leadership -> handler.run());
      recipes.election("e").join("a", new IdleListener());
      recipes.partitions("g", 2).join("a", new IdleListener());
    });
  }

  private long secondsToStop() {
    Duration begin = simulation.elapsed();
    member.stop();
    return simulation.elapsed().minus(begin).toSeconds();
  }

  @Test
  void handlersIgnoreTheirInterrupts_shareOneTimeout_S15_2() {
    startAllKinds(() -> new CompletableFuture<>().join());

    assertThat(secondsToStop()).isBetween(20L, 21L);
  }

  @Test
  void leaderIgnoresItsInterrupt_allClosesShareItsHandOverTimeout() {
    Duration begin = simulation.elapsed();
    member.call(() -> {
      LeaderWorker worker =
          member.store().coordination().election("w").worker(_ -> new CompletableFuture<>().join());
      Thread.sleep(3_000);
      worker.close();
      worker.close();
      return worker;
    });
    member.stop();

    assertThat(simulation.elapsed().minus(begin).toSeconds()).isBetween(33L, 34L);
  }

  @Test
  void longerDrainTimeout_letsTheHandlerFinish_S15_2() {
    start(recipes ->
        recipes
            .queue("q")
            .worker(claim -> Thread.sleep(43_500), o -> o.drainTimeout(Duration.ofMinutes(1))));

    assertThat(secondsToStop()).isBetween(40L, 42L);
  }

  @Test
  void outage_idleWork_delaysTheCloseByItsLastRequestsOnly() {
    startAllKinds(() -> {});
    simulation.network().isolate(member);

    assertThat(secondsToStop()).isLessThan(9);
  }
}
