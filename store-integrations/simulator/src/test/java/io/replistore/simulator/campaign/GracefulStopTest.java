package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.Timeouts;
import io.replistore.client.internal.Client;
import io.replistore.client.internal.transport.Target;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.remote.SimulatedGateway;
import io.replistore.simulator.remote.SimulatedTransport;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What callers notice of a graceful stop. */
@Simulated(seeds = 2)
@NeedsProcesses
class GracefulStopTest {
  private static final Duration UNNOTICED = Duration.ofMillis(80);

  private Simulation simulation;
  private SimulatedCluster cluster;
  private SimulatedMember leader;
  private List<SimulatedMember> followers;
  private Duration longest = Duration.ZERO;
  private boolean isOver;

  private void start(Simulation started) {
    simulation = started;
    cluster = simulation.cluster();
    leader = cluster.leader();
    followers = cluster.members().stream().filter(member -> member != leader).toList();
    simulation.sleep(Duration.ofSeconds(2));
  }

  private Duration timeOf(Runnable action) {
    Duration began = simulation.elapsed();
    action.run();
    return simulation.elapsed().minus(began);
  }

  private Duration longestPutDuring(ReplicatedStore store, Runnable stop) throws Exception {
    store.kv().put("k", "v");
    FutureTask<Boolean> writer =
        new FutureTask<>(() -> {
          while (!isOver) {
            longest = Collections.max(List.of(longest, timeOf(() -> store.kv().put("k", "v"))));
            simulation.sleep(Duration.ofMillis(5));
          }
          return true;
        });
    new Thread(writer, "writer").start();
    stop.run();
    simulation.sleep(Duration.ofSeconds(1));
    isOver = true;
    writer.get();
    return longest;
  }

  @Test
  void leaderStops_followersAreFarApart_itVotesForItsSuccessor(Simulation started) {
    start(started);
    Duration far = Duration.ofMillis(150);
    simulation.network().delay(followers.get(0), followers.get(1), far, far);

    assertThat(timeOf(leader::stop)).isLessThan(far);
    assertThat(followers).anyMatch(member -> member.store().status().isLeader());
  }

  @Test
  void leaderStops_afterTheFollowersRestarted_writesContinue(Simulation started) throws Exception {
    start(started);
    for (SimulatedMember follower : followers) {
      follower.stop();
      follower.restart();
      cluster.awaitHealthy();
    }

    assertThat(longestPutDuring(followers.get(1).store(), leader::stop)).isLessThan(UNNOTICED);
  }

  @Test
  void leaderStops_lastOfAll_waitsForNoSuccessor(Simulation started) {
    start(started);
    followers.forEach(SimulatedMember::stop);

    assertThat(timeOf(leader::stop)).isLessThan(UNNOTICED);
  }

  @Test
  void leadersGatewayStops_balancerLags_clientMovesUnnoticed(Simulation started) throws Exception {
    start(started);
    InetAddress first = InetAddress.getByAddress(new byte[] {10, 1, 0, 1});
    InetAddress next = InetAddress.getByAddress(new byte[] {10, 1, 0, 2});
    SimulatedMember follower = followers.get(0);
    SimulatedGateway stopping = leader.call(() -> new SimulatedGateway(leader.store(), first));
    var _ = follower.call(() -> new SimulatedGateway(follower.store(), next));
    // The balancer still sends the first attempts to the gateway that stops.
    Queue<InetAddress> routes = new ArrayDeque<>(List.of(first, first, first));
    ReplicatedStore client =
        simulation
            .process("client", process -> {})
            .call(() -> openClient(() -> routes.isEmpty() ? next : routes.remove()));

    Duration longestPut =
        longestPutDuring(
            client,
            () -> {
              leader.call(Executors.callable(stopping::close));
              leader.stop();
            });

    assertThat(longestPut).isLessThan(UNNOTICED);
  }

  private static ReplicatedStore openClient(Supplier<InetAddress> balancer) {
    StoreSettings settings =
        new StoreSettings(
            StoreLimits.builder().build(),
            Timeouts.REQUEST_DEFAULT,
            Duration.ofSeconds(15),
            Optional.empty(),
            MemoryBudget.onHeap(OptionalLong.empty()));
    return Client.open(
        new Client.Settings(
            MemberId.of("client"),
            List.of(new Target("store.test", 2379)),
            Optional.empty(),
            Optional.empty(),
            settings),
        blocking ->
            new SimulatedTransport(
                "client",
                target -> List.of(InetAddress.getLoopbackAddress()),
                any -> balancer.get()));
  }
}
