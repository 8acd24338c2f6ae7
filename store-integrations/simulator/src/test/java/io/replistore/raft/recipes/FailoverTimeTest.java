package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.SessionOptions;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the leader of an election takes to be replaced, with the default options. */
@Simulated(seeds = 1)
@NeedsProcesses
class FailoverTimeTest {
  private static final Duration TTL = SessionOptions.DEFAULT.ttl();

  /** A new Raft leader adds two election timeouts to each lease, for its holder to reconnect. */
  private static final Duration RECONNECT_TIME = Duration.ofMillis(2 * 400);

  /** To commit the expiry, and to notify the successor. */
  private static final Duration ALLOWANCE = Duration.ofSeconds(1);

  /** When a worker's handler began, and when it was interrupted. */
  private record Tenure(CompletableFuture<Duration> start, CompletableFuture<Duration> end) {}

  /** The last acknowledged renewal was sent before the partition, so the TTL counts from there. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leaderIsPartitioned_stopsOneMarginBeforeItsSuccessorStarts(boolean leadsRaft) {
    Simulation simulation = Simulation.current();
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember raftLeader = cluster.leader();
    List<SimulatedMember> followers =
        cluster.members().stream().filter(member -> member != raftLeader).toList();
    SimulatedMember isolated = leadsRaft ? raftLeader : followers.get(0);
    SimulatedMember other = followers.get(1);
    Tenure first = join(isolated);
    first.start().join();
    Tenure second = join(other);
    simulation.sleep(Duration.ofSeconds(1));

    Duration partitioned = simulation.elapsed();
    simulation.network().isolate(isolated);
    other.store().kv().put("/majority", "has a Raft leader");
    Duration elected = simulation.elapsed();

    assertThat(elected).isLessThan(partitioned.plus(TTL));
    Duration expired = leadsRaft ? elected.plus(TTL).plus(RECONNECT_TIME) : partitioned.plus(TTL);
    Duration safe = first.end().join().plus(TTL.dividedBy(5));
    assertThat(safe).isLessThan(partitioned.plus(TTL));
    assertThat(second.start().join()).isBetween(safe, expired.plus(ALLOWANCE));
  }

  private static Tenure join(SimulatedMember member) {
    Simulation simulation = Simulation.current();
    Tenure tenure = new Tenure(new CompletableFuture<>(), new CompletableFuture<>());
    var _ =
        member.call(() ->
            member
                .store()
                .coordination()
                .election("job")
                .worker(leadership -> {
                  tenure.start().complete(simulation.elapsed());
                  try {
                    new CountDownLatch(1).await();
                  } finally {
                    tenure.end().complete(simulation.elapsed());
                  }
                }));
    return tenure;
  }
}
