package io.replistore.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.PutResult;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.StoreInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;

/**
 * A cluster with slow links. Each test also fails if a member applies an entry that no majority has
 * synced.
 */
abstract class EarlyCommitFixture {
  static final Duration DELAY = Duration.ofMillis(30);
  static final Duration ROUND_TRIP = DELAY.multipliedBy(2);

  /** Many round trips, but less than the election timeout. */
  static final Duration LATE = Duration.ofMillis(400);

  Simulation simulation;
  SimulatedCluster cluster;
  SimulatedMember leader;
  SimulatedMember writer;

  /** The followers other than the writer. */
  List<SimulatedMember> others;

  @BeforeEach
  void checkInvariants() {
    simulation = Simulation.current();
    simulation.checkInvariants();
  }

  void start(int voters) {
    start(voters, config -> config);
  }

  /** The writer is the nearest follower, so it syncs each entry before the others. */
  void start(int voters, UnaryOperator<RaftStoreConfig.Builder> options) {
    cluster =
        simulation.cluster(o ->
            o.size(voters)
                .config(c -> c.electionTimeout(Duration.ofSeconds(1)))
                .config(c -> c.requestTimeout(Duration.ofSeconds(30)))
                .config(options));
    leader = cluster.leader();
    others = new ArrayList<>(cluster.members());
    others.remove(leader);
    writer = others.remove(0);
    setDistance(writer, DELAY);
    others.forEach(other -> setDistance(other, DELAY.plusMillis(4)));
    simulation.sleep(Duration.ofSeconds(2)); // Heartbeats negotiate the promises.
  }

  void setDistance(SimulatedMember follower, Duration delay) {
    simulation.network().delay(leader, follower, delay, delay);
    simulation.network().delay(follower, leader, delay, delay);
  }

  static void slowDownSyncs(SimulatedMember member) {
    Internals.delaySyncs(member, () -> LATE);
  }

  /** Returns long before the leader receives any acknowledgement of the write's entry. */
  <T> T commitEarly(Function<ReplicatedStore, T> write) {
    slowDownSyncs(others.get(0));
    CompletableFuture<T> result = begin(writer, write);
    simulation.sleep(DELAY);
    simulation.network().delay(writer, leader, LATE, LATE);
    result.join();
    assertThat(progressOf(leader).committedIndex()).isLessThan(progressOf(writer).committedIndex());
    return result.join();
  }

  PutResult put() {
    return writer.store().kv().put("k", "v");
  }

  static void assertRoundTrips(int count, Duration latency) {
    Duration least = ROUND_TRIP.multipliedBy(count);
    assertThat(latency).isBetween(least, least.plus(DELAY));
  }

  Duration timeOf(Runnable request) {
    Duration began = simulation.elapsed();
    request.run();
    return simulation.elapsed().minus(began);
  }

  static <T> CompletableFuture<T> begin(
      SimulatedMember member, Function<ReplicatedStore, T> request) {
    return CompletableFuture.supplyAsync(
        () -> request.apply(member.store()), task -> new Thread(task).start());
  }

  static NodeProgress progressOf(SimulatedMember member) {
    return StoreInternals.node(member.store()).progress();
  }
}
