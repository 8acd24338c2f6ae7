package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.ClusterOptions;
import io.replistore.simulator.Internals;
import io.replistore.simulator.ProcessDownException;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.fault.LastingFault;
import io.replistore.simulator.campaign.fault.Slowness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;

/** Elections and resignations among members with slow disks, with default options. */
@NeedsProcesses
class SlowElectionTest {
  private static final Duration OUTAGE_MAX = Duration.ofSeconds(10);

  private Simulation simulation;
  private Dice dice;
  private SimulatedCluster cluster;

  @BeforeEach
  void begin() {
    simulation = Simulation.current();
    dice = new Dice(simulation);
  }

  @Simulated(seeds = 6)
  void leaderIsLost_syncsOfAnyMembersTakeUpTo700Millis_theMajorityServesWithin10Seconds(
      Simulation unused) {
    start(dice.oneOf(3, 3, 5));
    List<SimulatedMember> survivors = followers();
    int min = dice.oneOf(100, 400, 700);
    dice.some(survivors, dice.oneOf(1, 2, survivors.size()))
        .forEach(Slowness.syncsBetween(simulation, min, 700));
    dice.sleepUpTo(5_000);

    loseLeaderAndKeepABareMajority(survivors);

    assertThat(timeUntil(() -> put(survivors.get(0)))).isLessThan(OUTAGE_MAX);
  }

  @Simulated(seeds = 3)
  void leaderIsLost_savingAVoteTakesManyElectionTimeouts_theElectionEnds(Simulation unused) {
    start(dice.oneOf(3, 3, 5));
    List<SimulatedMember> survivors = followers();
    int max = dice.oneOf(2_000, 4_000, 10_000);
    dice.some(survivors, dice.oneOf(1, survivors.size()))
        .forEach(Slowness.syncsBetween(simulation, max / 2, max));

    loseLeaderAndKeepABareMajority(survivors);

    // A vote takes two syncs. This leaves time for a split vote, and for the first entry.
    assertThat(timeUntil(() -> survivors.stream().anyMatch(SlowElectionTest::isLeader)))
        .isLessThan(Duration.ofMillis(max).multipliedBy(12));
  }

  @Simulated(seeds = 2)
  void slowLeader_isNeededForTheQuorum_keepsLeading(Simulation unused) {
    start(3);
    SimulatedMember leader = cluster.leader();
    List<SimulatedMember> followers = followers();
    followers.get(0).stop();
    long term = term(leader);

    Slowness.syncsBetween(simulation, 400, 700).accept(leader);
    simulation.sleep(Duration.ofSeconds(20));

    assertThat(term(leader)).isEqualTo(term);
    followers.get(0).restart();
    assertThat(timeUntil(() -> put(followers.get(0)))).isLessThan(OUTAGE_MAX);
  }

  @Simulated(seeds = 2)
  void leaderBecomesSlow_afterEarlierLeadersResigned_resignsAsPromptly(Simulation unused) {
    start(3);
    for (int round = 0; round < 4; round++) {
      SimulatedMember leader = cluster.leader();
      SimulatedMember follower = followers().get(0);
      long term = term(follower);

      Internals.slowDownColdReads(leader, Duration.ofSeconds(2));

      assertThat(timeUntil(() -> term(follower) > term)).isLessThan(Duration.ofSeconds(6));
      leader.disk().heal();
      simulation.sleep(Duration.ofSeconds(8));
    }
  }

  @Simulated(seeds = 2)
  void oneEntry_takesSecondsOnAllMembers_movesTheLeadershipAtMostOnce(Simulation unused) {
    start(3);
    SimulatedMember leader = cluster.leader();
    Op[] puts =
        IntStream.range(0, 100)
            .mapToObj(i -> Op.put("/old/" + i, "value", o -> o.ttl(Duration.ofHours(1))))
            .toArray(Op[]::new);
    long term = term(leader);
    for (SimulatedMember member : cluster.members()) {
      int millis = member == leader ? 100 : dice.oneOf(30, 40, 60);
      Internals.slowDownColdReads(member, Duration.ofMillis(millis));
    }

    leader.call(() -> leader.store().async().txn(TxnRequest.when().then(puts)));
    simulation.sleep(Duration.ofSeconds(20));

    // The first leader takes longest, so that one resignation can pay.
    assertThat(term(cluster.leader())).isLessThanOrEqualTo(term + 1);
  }

  @Simulated(seeds = 2)
  void leaderHangsWhileAVoterNeedsItsLog_theOtherTwoServeWithin10Seconds(Simulation unused) {
    start(3);
    SimulatedMember leader = cluster.leader();
    List<SimulatedMember> followers = followers();
    followers.get(0).stop();
    for (int i = 0; i < 8; i++) {
      // More than the tail of the log that the leader keeps in memory.
      leader.call(() -> leader.store().kv().put("/large", "v".repeat(512 << 10)));
    }

    LastingFault.HUNG_READS.inject(simulation.network(), leader, followers);
    LastingFault.HUNG_DISK.inject(simulation.network(), leader, followers);
    followers.get(0).restart();
    simulation.sleep(Duration.ofSeconds(1));

    assertThat(timeUntil(() -> put(followers.get(1)))).isLessThan(Duration.ofSeconds(6));
    leader.kill();
  }

  @Simulated(seeds = 1)
  void leaderHangsAndCannotReachAVoter_theOtherTwoServe(Simulation unused) {
    start(3);
    SimulatedMember leader = cluster.leader();
    List<SimulatedMember> followers = followers();
    simulation.network().cut(leader, followers.get(0));
    simulation.network().cut(followers.get(0), leader);

    LastingFault.HUNG_DISK.inject(simulation.network(), leader, followers);

    assertThat(timeUntil(() -> put(followers.get(1)))).isLessThan(OUTAGE_MAX);
    leader.kill();
  }

  @Simulated(seeds = 1)
  void leaderHangsWhileAVoterNeedsItsSnapshot_resigns(Simulation unused) {
    start(o -> o.config(c -> c.snapshotEntries(5).snapshotBytesPerSecond(1 << 20)));
    SimulatedMember leader = cluster.leader();
    List<SimulatedMember> followers = followers();
    followers.get(0).stop();
    for (int i = 0; i < 30; i++) {
      byte[] value = new byte[400 << 10];
      simulation.random().nextBytes(value);
      leader.call(() -> leader.store().kv().put(Bytes.utf8("/large"), Bytes.of(value)));
    }
    simulation.sleep(Duration.ofSeconds(5)); // Two more snapshots truncate the log.
    followers.get(0).restart();
    simulation.sleep(Duration.ofSeconds(1));
    long term = term(followers.get(0));

    Internals.delaySyncs(leader, () -> Duration.ofHours(1));

    simulation.sleep(Duration.ofSeconds(5));
    assertThat(term(followers.get(0))).isGreaterThan(term);
    leader.kill();
  }

  private void start(int voters) {
    start(o -> o.size(voters));
  }

  private void start(UnaryOperator<ClusterOptions> options) {
    simulation.checkInvariants();
    cluster = simulation.cluster(options);
    for (SimulatedMember member : cluster.members()) {
      Thread writer =
          new Thread(() -> {
            while (member.isUp()) {
              put(member);
              dice.sleepUpTo(1_000);
            }
          });
      writer.start();
    }
  }

  private List<SimulatedMember> followers() {
    List<SimulatedMember> followers = new ArrayList<>(cluster.members());
    followers.remove(cluster.leader());
    return followers;
  }

  /** Only a killed process refuses connections, which starts the election earlier. */
  private void loseLeaderAndKeepABareMajority(List<SimulatedMember> followers) {
    SimulatedMember leader = cluster.leader();
    if (dice.oneIn(2)) {
      leader.kill();
    } else {
      simulation.network().isolate(leader);
    }
    while (followers.size() > cluster.members().size() / 2 + 1) {
      followers.remove(followers.size() - 1).kill();
    }
  }

  private Duration timeUntil(BooleanSupplier condition) {
    Duration began = simulation.elapsed();
    while (!condition.getAsBoolean() && simulation.elapsed().minus(began).toSeconds() < 150) {
      simulation.sleep(Duration.ofMillis(100));
    }
    return simulation.elapsed().minus(began);
  }

  private boolean put(SimulatedMember member) {
    String key = "/keys/" + simulation.random().nextInt(1_000);
    try {
      return member.call(() -> member.store().kv().put(key, "value")) != null;
    } catch (StoreException | ProcessDownException e) {
      return false;
    }
  }

  private static boolean isLeader(SimulatedMember member) {
    return member.call(() -> member.store().status().isLeader());
  }

  private static long term(SimulatedMember member) {
    return member.call(() -> member.store().status().term().value());
  }
}
