package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.admin.JobSummary;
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

/** Plain jobs whose ticks are too far apart for the mixed campaign. */
@NeedsProcesses
class JobScenariosTest {
  private static final long PERIOD_SECONDS = 120;
  private static final Schedule SCHEDULE =
      Schedule.of(time ->
          Instant.ofEpochSecond((time.getEpochSecond() / PERIOD_SECONDS + 1) * PERIOD_SECONDS));

  @Simulated(seeds = 1)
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
