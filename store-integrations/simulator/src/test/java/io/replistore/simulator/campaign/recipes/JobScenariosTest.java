package io.replistore.simulator.campaign.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Schedule;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plain jobs whose ticks are too far apart for the mixed campaign. */
@Simulated(seeds = 1)
@NeedsProcesses
class JobScenariosTest {
  private static final long PERIOD_SECONDS = 120;
  private static final Schedule SCHEDULE =
      Schedule.of(time ->
          Instant.ofEpochSecond((time.getEpochSecond() / PERIOD_SECONDS + 1) * PERIOD_SECONDS));

  /** With the long TTL, the owner gives up on recording the start, and runs the tick anyway. */
  @ParameterizedTest
  @CsvSource({"15, false", "15, true", "60, false"})
  void ownerIsPartitionedJustBeforeATick_thatTickRunsOnce_S13_1(int ttlSeconds, boolean isSole) {
    Simulation simulation = Simulation.current();
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(c -> c.sessionTtl(Duration.ofSeconds(ttlSeconds))));
    cluster.awaitHealthy();
    Instant tick = Instant.ofEpochSecond(Instant.now().getEpochSecond() + 5);
    Schedule once = Schedule.of(time -> time.isBefore(tick) ? tick : null);
    List<Instant> runs = new ArrayList<>();
    for (SimulatedMember member : cluster.members().subList(0, isSole ? 1 : 2)) {
      Coordination recipes = member.store().coordination();
      var _ = member.call(() -> recipes.schedule("j", once, run -> runs.add(run.dueTime())));
      simulation.sleep(Duration.ofSeconds(1));
    }

    simulation.network().isolate(cluster.members().getFirst());
    simulation.sleep(Duration.ofSeconds(ttlSeconds + 5));
    simulation.network().heal();
    simulation.sleep(Duration.ofSeconds(10));

    assertThat(runs).hasSize(1);
  }

  @Test
  void tickKillsItsProcess_isLeftToTheOperatorAfterThreeAttempts(Simulation simulation) {
    List<String> dying = new ArrayList<>();
    List<Instant> attempts = new ArrayList<>();
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.config(config -> config.sessionTtl(Duration.ofSeconds(4)))
                .application(store ->
                    store
                        .coordination()
                        .schedule(
                            "settle",
                            SCHEDULE,
                            run -> {
                              attempts.add(run.dueTime());
                              dying.add(store.cluster().self().name());
                              new Semaphore(0).acquireUninterruptibly();
                            },
                            job -> job.catchUp(Duration.ofHours(6)))));
    cluster.awaitHealthy();

    while (attempts.isEmpty()) {
      simulation.sleep(Duration.ofSeconds(1));
    }
    for (int second = 0; second < 60; second++) {
      if (!dying.isEmpty()) {
        SimulatedMember member = cluster.member(dying.remove(0));
        member.kill();
        member.restart();
      }
      simulation.sleep(Duration.ofSeconds(1));
    }

    assertThat(attempts).hasSize(3).containsOnly(attempts.get(0));
    SimulatedMember leader = cluster.leader();
    JobSummary job =
        leader.call(() -> leader.store().coordination().admin().jobs(o -> o).items().get(0));
    assertThat(job.lastFailure().map(JobSummary.Run::due)).contains(attempts.get(0));
  }
}
