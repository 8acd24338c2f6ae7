package io.replistore.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What raises SLOW_DISK and SLOW_NETWORK, and what does not. */
@Simulated(seeds = 1)
@NeedsProcesses
class SlownessAlarmsTest {
  private Simulation simulation;
  private SimulatedCluster cluster;
  private SimulatedMember leader;
  private SimulatedMember follower;

  @BeforeEach
  void open() {
    simulation = Simulation.current();
    // With the default timeout, these faults often cause an election, which hides a transfer.
    cluster = simulation.cluster(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(3))));
    cluster.awaitHealthy();
    leader = cluster.leader();
    follower = others(leader).get(0);
  }

  private List<SimulatedMember> others(SimulatedMember member) {
    return cluster.members().stream().filter(other -> other != member).toList();
  }

  private void losePackets(SimulatedMember member) {
    others(member).forEach(other -> simulation.network().drop(member, other, 0.3));
  }

  private static boolean has(SimulatedMember member, Alarm alarm) {
    return member.isUp() && member.call(() -> member.store().status().alarms().contains(alarm));
  }

  private boolean anyHasSlowNetwork() {
    return cluster.members().stream().anyMatch(member -> has(member, Alarm.SLOW_NETWORK));
  }

  private boolean within(int seconds, BooleanSupplier condition) {
    for (int i = 0; i < seconds && !condition.getAsBoolean(); i++) {
      simulation.sleep(Duration.ofSeconds(1));
    }
    return condition.getAsBoolean();
  }

  private void assertNoAlarmOrTransfer(int seconds) {
    SimulatedMember before = cluster.leader();
    assertThat(within(seconds, () -> anyHasSlowNetwork() || cluster.leader() != before)).isFalse();
  }

  private boolean hasSlowDiskAfterPut() {
    leader.call(() -> leader.store().kv().put("k", "v"));
    return has(follower, Alarm.SLOW_DISK);
  }

  @Test
  void slowDisk_raisesTheAlarm_untilSyncsAreFast() {
    follower.disk().slowDown(Duration.ofSeconds(2));
    assertThat(within(30, this::hasSlowDiskAfterPut)).isTrue();
    assertThat(has(leader, Alarm.SLOW_DISK)).isFalse();

    follower.disk().heal();
    assertThat(within(12, () -> !hasSlowDiskAfterPut())).isTrue();
  }

  @Test
  void lossyLeader_raisesTheAlarm_andTransfersLeadership() {
    losePackets(leader);

    // One failed poll can raise the alarm briefly, long before both connections count as slow.
    int alarmedSeconds = 0;
    for (int i = 0; i < 300 && (alarmedSeconds == 0 || cluster.leader() == leader); i++) {
      simulation.sleep(Duration.ofSeconds(1));
      alarmedSeconds += has(leader, Alarm.SLOW_NETWORK) ? 1 : 0;
    }
    assertThat(cluster.leader()).isNotSameAs(leader);
    assertThat(alarmedSeconds).isBetween(1, 60);

    simulation.network().heal();
    assertThat(within(70, () -> !anyHasSlowNetwork())).isTrue();
  }

  @Test
  void formerLeader_leadsAgainAfterItsNetworkHasHealed_keepsTheLeadership() {
    for (int i = 0; i < 120 && cluster.leader() == leader; i++) {
      Duration delay = Duration.ofMillis(i % 2 * 250L);
      others(leader).forEach(other -> simulation.network().delay(other, leader, delay, delay));
      simulation.sleep(Duration.ofMillis(2_500));
    }
    assertThat(cluster.leader()).isNotSameAs(leader);
    simulation.network().heal();
    simulation.sleep(Duration.ofSeconds(1));

    leader.store().cluster().transferLeadership(MemberId.of(leader.name()));

    assertThat(has(leader, Alarm.SLOW_NETWORK)).isTrue();
    assertThat(within(20, () -> cluster.leader() != leader)).isFalse();
  }

  @Test
  void lossyFollower_raisesOnlyItsOwnAlarm() {
    losePackets(follower);

    assertThat(within(300, () -> has(follower, Alarm.SLOW_NETWORK))).isTrue();
    assertThat(within(60, () -> has(leader, Alarm.SLOW_NETWORK) || cluster.leader() != leader))
        .isFalse();
  }

  @Test
  void follower_losesItsSlowLeader_keepsTheAlarm() {
    for (int i = 0; i < 48; i++) {
      Duration delay = Duration.ofMillis(i % 2 * 200L);
      simulation.network().delay(leader, follower, delay, delay);
      simulation.sleep(Duration.ofMillis(2_500));
    }

    simulation.network().isolate(follower);

    assertThat(within(8, () -> !has(follower, Alarm.SLOW_NETWORK))).isFalse();
    assertThat(follower.call(() -> follower.store().cluster().leader())).isEmpty();
  }

  @Test
  void memberIsDown_raisesNoAlarm() {
    follower.kill();
    assertNoAlarmOrTransfer(60);
    follower.restart();
    assertNoAlarmOrTransfer(10);
  }

  @Test
  void rollingRestart_raisesNoAlarm() {
    for (SimulatedMember member : cluster.members()) {
      member.stop();
      assertNoAlarmOrTransfer(5);
      cluster.awaitHealthy();
      assertNoAlarmOrTransfer(5);
    }
  }

  @Test
  void constantDelay_raisesNoAlarm() {
    Duration delay = Duration.ofMillis(200);
    for (SimulatedMember from : cluster.members()) {
      others(from).forEach(to -> simulation.network().delay(from, to, delay, delay));
    }

    assertNoAlarmOrTransfer(90);
  }
}
