package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The disk of a follower hangs or is slow, while its process and the network work. */
@Simulated(seeds = 1)
@NeedsProcesses
class HungDiskTest {
  private static final Duration TTL = Duration.ofSeconds(6);

  private Simulation simulation;
  private SimulatedMember leader;
  private SimulatedMember follower;

  @BeforeEach
  void open() {
    simulation = Simulation.current();
    SimulatedCluster cluster = simulation.cluster(o -> o.config(c -> c.sessionTtl(TTL)));
    cluster.awaitHealthy();
    leader = cluster.leader();
    follower = cluster.members().stream().filter(m -> m != leader).findFirst().orElseThrow();
  }

  private void put() {
    leader.call(() -> leader.store().kv().put("k", "v"));
  }

  private Session openSession() {
    return follower.call(() -> follower.store().coordination().openSession());
  }

  private int leases() {
    return leader.call(() -> leader.store().leases().list().leases().size());
  }

  @Test
  void syncHangs_sessionIsLostAndRevokedAfterOneTtl() {
    Session session = openSession();
    follower.disk().failOneSync(Duration.ofMinutes(1));
    put();

    simulation.sleep(TTL.plusMillis(500));
    assertThat(follower.call(session::isAlive)).isFalse();
    simulation.sleep(Duration.ofSeconds(1));
    assertThat(leases()).isZero();
  }

  @Test
  void syncsAreSlow_sessionIsKept() {
    Session session = openSession();
    follower.disk().slowDown(TTL.dividedBy(4));
    for (int i = 0; i < 36; i++) {
      put();
      simulation.sleep(TTL.dividedBy(12));
    }

    assertThat(follower.call(session::isAlive)).isTrue();
    assertThat(leases()).isOne();
  }

  @Test
  void syncHangs_closeReturns_andReleasesTheDirectoryOnlyAfterTheSync() {
    ReplicatedStore store = follower.store();
    Duration hang = Duration.ofSeconds(60);
    follower.disk().failOneSync(hang);
    put();
    simulation.sleep(Duration.ofSeconds(1));

    Duration began = simulation.elapsed();
    follower.call(() -> {
      store.close();
      return true;
    });
    assertThat(simulation.elapsed().minus(began)).isLessThan(Duration.ofSeconds(20));

    simulation.sleep(Duration.ofSeconds(35));
    assertThatThrownBy(this::lockDirectory).isInstanceOf(DataDirectoryInUseException.class);
    simulation.sleep(Duration.ofSeconds(20));
    assertThatThrownBy(this::lockDirectory).isNotInstanceOf(DataDirectoryInUseException.class);
  }

  /** Fails in any case, because the directory belongs to another member. */
  private void lockDirectory() {
    DirectoryDisk.open(
            RaftStoreConfig.builder()
                .clusterName("other")
                .self("other", "127.0.0.1:7400")
                .dataDirectory(follower.dataDirectory())
                .build())
        .close();
  }
}
