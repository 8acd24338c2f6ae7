package io.replistore.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The alarms of duties on members whose processes are younger than any limit. */
@Simulated(seeds = 1, minutesMax = 120)
@NeedsProcesses
class OverdueDutyTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration LIFE = Duration.ofMinutes(3);

  private static Set<Alarm> alarms(SimulatedMember member) {
    return member.call(() -> member.store().status().alarms());
  }

  @Test
  void checkThatNeverEnds_isReportedAcrossCrashes_andTheMemberStaysReady() {
    Simulation simulation = Simulation.current();
    // The leader runs no checks, so it never answers the learner's requests for one.
    SimulatedCluster cluster =
        simulation.cluster(
            o -> o.size(1).config(c -> c.voters(1).corruptionCheckInterval(Duration.ZERO)));
    SimulatedMember learner = cluster.join("learner", c -> c.corruptionCheckInterval(MINUTE));
    simulation.sleep(LIFE);
    assertThat(alarms(learner)).isEmpty();

    for (int i = 0; i < 2; i++) {
      learner.kill();
      learner.skewClock(Duration.ofDays(-1 - i));
      learner.restart();
      simulation.sleep(LIFE);
    }

    assertThat(alarms(learner)).containsExactly(Alarm.DATA_UNVERIFIED);
    LocalHealth health = learner.call(() -> learner.store().cluster().localHealth());
    assertThat(health.ready()).isTrue();
    assertThat(health.healthy()).isTrue();
    assertThat(health.reason()).contains("data is not verified", "last success unknown");
    learner.stop();
    cluster.awaitHealthy();
    simulation.sleep(Duration.ofSeconds(5));
    assertThat(alarms(learner)).containsExactly(Alarm.DATA_UNVERIFIED);
  }

  @Test
  void reserveThatCannotBeWritten_isReportedUntilItCan() throws IOException {
    Simulation simulation = Simulation.current();
    SimulatedMember member = simulation.cluster(o -> o.size(1)).leader();
    Path obstacle = member.dataDirectory().resolve("staging/RESERVE/obstacle");
    Files.createDirectories(obstacle);
    Internals.resizeDisk(member, 32 << 20, 0);
    byte[] value = new byte[1 << 20];
    new Random(1).nextBytes(value);
    for (int i = 0; i < 12; i++) { // enough data for the member to want a reserve
      member.store().kv().put(Bytes.utf8("k" + i), Bytes.of(value));
      simulation.sleep(Duration.ofSeconds(2));
    }

    simulation.sleep(Duration.ofMinutes(11));
    assertThat(alarms(member)).contains(Alarm.DUTY_OVERDUE);
    assertThat(member.call(() -> member.store().cluster().localHealth()).reason())
        .contains("the disk reserve is not written");

    Files.delete(obstacle);
    simulation.sleep(MINUTE);
    assertThat(alarms(member)).doesNotContain(Alarm.DUTY_OVERDUE);
  }

  @Test
  void healthyCluster_withCrashesDowntimeAndClockJumps_raisesNoAlarm() {
    Simulation simulation = Simulation.current();
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.config(c ->
                c.corruptionCheckInterval(MINUTE).autoCompaction(AutoCompaction.keepFor(MINUTE))));
    for (int life = 0; life < 12; life++) {
      for (int i = 0; i < 6; i++) {
        SimulatedMember leader = cluster.leader();
        leader.call(() -> leader.store().kv().put("k", "v"));
        assertThat(cluster.members()).allSatisfy(member -> assertThat(alarms(member)).isEmpty());
        leader.skewClock(Duration.ofDays(i - 3));
        simulation.sleep(LIFE.dividedBy(6));
      }
      cluster.members().forEach(SimulatedMember::kill);
      simulation.sleep(Duration.ofMinutes(life == 1 ? 60 : 0));
      cluster.awaitHealthy();
    }
  }
}
