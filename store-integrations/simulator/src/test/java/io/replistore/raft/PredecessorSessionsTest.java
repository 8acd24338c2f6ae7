package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.Session;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** The option {@code revokesPredecessorSessions}. No session expires during a test. */
@NeedsProcesses
class PredecessorSessionsTest {
  private static final Duration TTL = Duration.ofMinutes(10);
  private static final Duration TAKEOVER = Duration.ofSeconds(2);
  private static final Duration LONG = Duration.ofSeconds(20);

  private Simulation simulation;
  private SimulatedCluster cluster;
  private SimulatedMember member;

  private void start(Simulation started) {
    start(started, RaftStoreConfig.Builder::revokesPredecessorSessions);
  }

  private void start(Simulation started, UnaryOperator<RaftStoreConfig.Builder> options) {
    simulation = started;
    cluster = simulation.cluster(o -> o.config(c -> options.apply(c.sessionTtl(TTL))));
    cluster.awaitHealthy();
    member = cluster.members().get(simulation.random().nextInt(3));
  }

  private Session open(SimulatedMember owner, Duration margin) {
    Session session =
        owner.call(() -> owner.store().coordination().openSession(o -> o.safetyMargin(margin)));
    simulation.sleep(Duration.ofMillis(500)); // It is recorded in the background.
    return session;
  }

  private LeaseId open() {
    return open(member, Duration.ZERO).lease();
  }

  private void killAndRestart() {
    Internals.kill(member, /* losesPower= */ false);
    member.restart();
  }

  private List<LeaseId> leasesAfter(Duration time) {
    simulation.sleep(time);
    SimulatedMember leader = cluster.leader();
    return leader.call(() -> leader.store().leases().list().leases());
  }

  @Simulated(seeds = 3)
  void kill_onlyTheSessionsOfThatProcessAreRevoked_S8_17(Simulation started) {
    start(started);
    SimulatedMember other = cluster.members().get(member == cluster.members().get(0) ? 1 : 0);
    LeaseId foreign = open(other, Duration.ZERO).lease();
    LeaseId plain = member.call(() -> member.store().leases().grant(TTL).id());
    member.call(() -> member.store().coordination().lock("default session").lock(LONG));
    member.call(() -> member.store().namespace("/n/").coordination().openSession());
    open();

    killAndRestart();

    assertThat(leasesAfter(TAKEOVER)).containsExactlyInAnyOrder(foreign, plain);
  }

  @Simulated(seeds = 1)
  void kill_eachSessionKeepsItsSafetyMargin_alsoThroughAnotherKill_S8_17(Simulation started) {
    start(started);
    open();
    LeaseId guarded = open(member, LONG).lease();

    killAndRestart();
    assertThat(leasesAfter(LONG.dividedBy(2))).containsExactly(guarded);
    killAndRestart();

    assertThat(leasesAfter(LONG.minusMillis(100))).containsExactly(guarded);
    assertThat(leasesAfter(TAKEOVER)).isEmpty();
  }

  @Simulated(seeds = 1)
  void restartDuringAnOutage_revokesWhenThatEnds(Simulation started) {
    start(started);
    open();
    cluster.members().forEach(simulation.network()::isolate);
    killAndRestart();
    simulation.sleep(LONG);

    simulation.network().heal();
    cluster.leader();

    assertThat(leasesAfter(Duration.ofSeconds(1))).isEmpty();
  }

  @Simulated(seeds = 1)
  void memberHasReopenedItsDisk_stillPassesOnItsSessions(Simulation started) {
    start(started);
    open();
    member.disk().fill();
    SimulatedMember other = cluster.members().get(member == cluster.members().get(0) ? 1 : 0);
    other.call(() -> other.store().kv().put("k", ""));
    simulation.sleep(TAKEOVER);
    member.disk().heal();
    assertThat(leasesAfter(LONG)).hasSize(1);

    killAndRestart();

    assertThat(leasesAfter(TAKEOVER)).isEmpty();
  }

  @Simulated(seeds = 1)
  void optionIsOff_theSessionKeepsItsTtl(Simulation started) {
    start(started, config -> config);
    LeaseId lease = open();
    killAndRestart();
    assertThat(leasesAfter(LONG)).containsExactly(lease);
    assertThat(member.dataDirectory().resolve("staging/SESSIONS")).doesNotExist();
  }

  @Simulated(seeds = 1)
  void reboot_theSessionKeepsItsTtl(Simulation started) {
    start(started);
    LeaseId lease = open();
    simulation.sleep(Duration.ofSeconds(40)); // The file reaches the disk.
    Internals.kill(member, /* losesPower= */ true);
    member.restart();
    assertThat(leasesAfter(LONG)).containsExactly(lease);
  }

  @Simulated(seeds = 1)
  void storeClosesWithoutAQuorum_provesNoEndOfItsProcess(Simulation started) {
    start(started);
    member =
        cluster.members().stream().filter(one -> one != cluster.leader()).findFirst().orElseThrow();
    LeaseId lease = open();
    simulation.network().isolate(member);
    simulation.sleep(TAKEOVER);
    member.stop();
    simulation.network().heal();
    member.restart();
    assertThat(leasesAfter(LONG)).containsExactly(lease);
  }

  @Simulated(seeds = 1)
  void endedSessions_leaveTheFile(Simulation started) throws IOException {
    start(started);
    open();
    long bytes = Files.size(member.dataDirectory().resolve("staging/SESSIONS"));
    Session closed = open(member, Duration.ZERO);
    LeaseId revoked = open();

    member.call(() -> {
      closed.close();
      return member.store().leases().revoke(revoked);
    });
    simulation.sleep(TTL.dividedBy(3)); // A renewal detects the revocation.

    assertThat(member.dataDirectory().resolve("staging/SESSIONS")).hasSize(bytes);
  }
}
