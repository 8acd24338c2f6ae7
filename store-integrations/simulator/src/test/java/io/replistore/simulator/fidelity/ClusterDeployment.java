package io.replistore.simulator.fidelity;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedNetwork;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs each instance as a learner, so that only {@link #loseQuorum} costs the quorum. All faults
 * are cut links and killed processes; nothing intercepts a call.
 */
final class ClusterDeployment implements Deployment {
  private static final int SNAPSHOT_LOG_BYTES = 64 << 10;

  private final Simulation simulation;
  private final SimulatedNetwork network;
  private final SimulatedCluster cluster;
  private final List<SimulatedMember> voters;
  private final List<SimulatedMember> isolated = new ArrayList<>();

  /** When the last long wait ended. */
  private Duration roundStart;

  ClusterDeployment(Simulation simulation, int voterCount) {
    this.simulation = simulation;
    network = simulation.network();
    cluster =
        simulation.cluster(o ->
            o.size(voterCount)
                .config(c ->
                    c.sessionTtl(Script.TTL)
                        .requestTimeout(Script.REQUEST_TIMEOUT)
                        .snapshotLogBytes(SNAPSHOT_LOG_BYTES)));
    voters = cluster.members();
    for (String instance : Script.INSTANCES) {
      String address = cluster.join(instance, c -> c.neverVotes()).address();
      var _ =
          cluster
              .leader()
              .store()
              .cluster()
              .membership()
              .addLearner(MemberId.of(instance), address);
    }
    cluster.awaitHealthy();
    roundStart = simulation.elapsed();
  }

  @Override
  public ReplicatedStore store(String instance) {
    return cluster.member(instance).store();
  }

  @Override
  public <T> T call(String instance, Supplier<T> work) {
    return cluster.member(instance).call(work::get);
  }

  @Override
  public void advance(Duration duration) {
    assertThat(simulation.elapsed().minus(roundStart))
        .as("the length of a round, in which no TTL may end")
        .isLessThan(Script.ROUND_MAX);
    simulation.sleep(duration);
    if (duration.compareTo(Script.TTL) > 0) {
      roundStart = simulation.elapsed();
    }
  }

  @Override
  public String loseWrite(String instance, KeyRange keys, Supplier<String> write) {
    SimulatedMember writer = cluster.member(instance);
    voters.forEach(voter -> network.cut(writer, voter));
    String outcome = write.get();
    // TCP would otherwise deliver the request late.
    voters.forEach(voter -> Internals.reset(network, writer, voter));
    healAllButIsolated();
    return outcome;
  }

  @Override
  public String loseResponse(String instance, KeyRange keys, Supplier<String> write) {
    voters.forEach(voter -> network.cut(voter, cluster.member(instance)));
    String outcome = write.get();
    healAllButIsolated();
    return outcome;
  }

  /** Kills or isolates a majority of the voters. A single voter would lead in isolation. */
  @Override
  public void loseQuorum() {
    for (SimulatedMember voter : voters.subList(0, voters.size() / 2 + 1)) {
      if (voters.size() == 1 || simulation.random().nextBoolean()) {
        voter.kill();
      } else {
        disconnect(voter.name());
      }
    }
  }

  @Override
  public void regainQuorum() {
    isolated.removeAll(voters);
    healAllButIsolated();
    voters.forEach(SimulatedMember::restart);
  }

  @Override
  public void failover(Duration duration) {
    loseQuorum();
    new Thread(
            () -> {
              simulation.sleep(duration);
              regainQuorum();
            })
        .start();
  }

  @Override
  public void disconnect(String instance) {
    isolated.add(cluster.member(instance));
    network.isolate(cluster.member(instance));
  }

  @Override
  public void reconnect(String instance) {
    isolated.remove(cluster.member(instance));
    healAllButIsolated();
  }

  @Override
  public void crash(String instance) {
    Internals.killProcess(cluster.member(instance));
  }

  @Override
  public void restart(String instance) {
    crash(instance); // The process of a closed store is still running.
    reconnect(instance);
    cluster.member(instance).restart();
  }

  @Override
  public void compactBehindWatchers(Consumer<ReplicatedStore> missedWrites) {
    network.partition(voters);
    ReplicatedStore leader = cluster.leader().store();
    missedWrites.accept(leader);
    leader.kv().compact(leader.kv().put("/unwatched", "").revision());
    truncateLog(leader);
    // The entries that are on their way must not arrive either.
    for (String instance : Script.INSTANCES) {
      voters.forEach(voter -> Internals.reset(network, voter, cluster.member(instance)));
    }
    healAllButIsolated();
  }

  /**
   * Each snapshot truncates the log up to the previous one. After four times the threshold, the
   * leader takes one although a member needs the log. The large value is never stored.
   */
  private void truncateLog(ReplicatedStore leader) {
    String large = "v".repeat(4 * SNAPSHOT_LOG_BYTES);
    for (int i = 0; i < 3; i++) {
      leader.txn().when(Compare.exists("/never")).then(Op.put("/never", large)).commit();
      simulation.sleep(Duration.ofMillis(200));
    }
  }

  private void healAllButIsolated() {
    network.heal();
    isolated.forEach(network::isolate);
  }
}
