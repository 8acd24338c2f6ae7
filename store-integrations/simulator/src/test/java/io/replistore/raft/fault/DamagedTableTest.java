package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A table that the leader's database shares with its snapshot is damaged before the first
 * corruption check. Unlike in {@code DamagedFilesTest}, checks and self-repair are on, as by
 * default.
 */
@Simulated(seeds = 1)
@NeedsProcesses
class DamagedTableTest {
  private static final int SNAPSHOT_ENTRIES = 30;
  private static final Duration FIRST_CHECK = Duration.ofMinutes(2);
  private static final Bytes KEY = Bytes.utf8("/damaged");
  private static final byte[] VALUE = Damage.incompressible(3_000);

  private SimulatedCluster cluster;
  private SimulatedMember damaged;
  private SimulatedMember intact;
  private SimulatedMember third;

  @BeforeEach
  void open() {
    cluster = Simulation.current().cluster(o -> o.config(c -> c.snapshotEntries(SNAPSHOT_ENTRIES)));
    damaged = cluster.leader();
    var followers = cluster.members().stream().filter(member -> member != damaged).toList();
    intact = followers.get(0);
    third = followers.get(1);
    damaged.store().kv().put(KEY, Bytes.of(VALUE));
    // The second snapshot truncates the log, so an empty member needs the damaged table.
    while (damaged.store().metrics().snapshots().made() < 2) {
      damaged.store().kv().put("/more", "");
      Simulation.current().sleep(Duration.ofMillis(20));
    }
  }

  private void damageTheLeader() {
    Damage.flipBitOf(VALUE, damaged.dataDirectory().resolve("snapshot"));
  }

  private void emptyTheThird() {
    third.stop();
    third.disk().lose();
  }

  private void assertRepaired() {
    await().until(() -> damaged.store().monitoring().repairs() == 1);
    cluster.awaitHealthy();
    assertThat(cluster.members())
        .allMatch(member -> member.store().kv().get(KEY).value().equals(Bytes.of(VALUE)));
  }

  @Test
  void noRequestReadsIt_theCheckFindsIt_andTheLeaderRepairsItself() {
    damageTheLeader();

    Simulation.current().sleep(FIRST_CHECK);

    assertRepaired();
  }

  @Test
  void emptyVoterNeedsItFirst_anotherMemberLeadsAndSendsItsOwn() {
    emptyTheThird();
    damageTheLeader();

    third.restart();

    await().until(() -> third.store().cluster().isReady());
    assertThat(cluster.leader()).isNotSameAs(damaged);
    assertRepaired();
  }

  /** Two of three voters have then lost their data, which needs an operator. */
  @Test
  void checkFindsItWhileAVoterIsEmpty_noWriteIsAccepted_andNoDataIsGivenUp() {
    emptyTheThird();
    damageTheLeader();
    Simulation.current().sleep(FIRST_CHECK);
    await().until(() -> damaged.store().status().alarms().contains(Alarm.CORRUPT));

    third.restart();
    Simulation.current().sleep(Duration.ofMinutes(1));

    assertThatThrownBy(() -> intact.store().kv().put("/after", ""))
        .isInstanceOf(UnavailableException.class);
    assertThat(intact.store().kv().get(KEY, o -> o.serializable()).value())
        .isEqualTo(Bytes.of(VALUE));
    assertThat(damaged.store().cluster().localHealth().state()).isEqualTo("STOPPED");
    assertThat(damaged.dataDirectory().resolve("damaged")).doesNotExist();
  }
}
