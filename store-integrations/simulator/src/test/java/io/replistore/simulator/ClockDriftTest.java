package io.replistore.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.device.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

class ClockDriftTest {
  private static final long MINUTE_MILLIS = 60_000;

  @Simulated(seeds = 2)
  void clocksAndTimers_driftTogetherWithinTheBound(Simulation simulation) {
    World.current().driftClocks();
    List<Long> origins = new ArrayList<>();
    List<Long> simulatedMillis = new ArrayList<>();

    for (int i = 0; i < 20; i++) {
      SimulatedProcess process = simulation.process("p" + i, self -> {});
      Duration start = simulation.elapsed();
      assertThat(process.call(ClockDriftTest::measureAMinute)).isBetween(MINUTE_MILLIS, 60_100L);
      simulatedMillis.add(simulation.elapsed().minus(start).toMillis());
      origins.add(process.call(System::nanoTime) / 1_000_000_000);
    }

    assertThat(simulatedMillis)
        .allMatch(millis -> millis >= MINUTE_MILLIS && millis < MINUTE_MILLIS * 4 / 3)
        .anyMatch(millis -> millis < 60_100)
        .anyMatch(millis -> millis > 78_000);
    assertThat(origins).anyMatch(seconds -> seconds < 86_400).anyMatch(s -> s > 10 * 86_400);
  }

  private static long measureAMinute() throws InterruptedException {
    long start = System.nanoTime();
    Thread.sleep(MINUTE_MILLIS);
    return (System.nanoTime() - start) / 1_000_000;
  }

  @NeedsProcesses
  @Simulated(seeds = 2)
  void leaseRead_onAPartitionedLeader_isNeverStale(Simulation simulation) {
    World.current().driftClocks();
    SimulatedCluster cluster = simulation.cluster(o -> o.config(c -> c.leaderLeaseReads()));
    AtomicLong newest = new AtomicLong();

    for (int round = 0; round < 4; round++) {
      SimulatedMember leader = cluster.leader();
      SimulatedMember other = cluster.members().stream().filter(m -> m != leader).findAny().get();
      var _ = leader.store().kv().get("key");
      simulation.network().partition(List.of(leader));
      var write =
          other
              .store()
              .async()
              .kv()
              .put("key", "")
              .thenAccept(r -> newest.set(r.revision().value()));
      try {
        while (true) {
          long acknowledged = newest.get();
          assertThat(leader.call(() -> leader.store().kv().get("key")).revision().value())
              .isGreaterThanOrEqualTo(acknowledged);
          simulation.sleep(Duration.ofMillis(10));
        }
      } catch (StoreException e) {
        // Its lease has expired.
      }
      write.join();
      cluster.heal();
      cluster.awaitHealthy();
    }
  }
}
