package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.NeedsManySeeds;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** Applications trust the faults of {@link TestCluster}, so none of them may lose a write. */
@NeedsManySeeds
class TestClusterCampaignTest {
  private final List<String> acknowledged = new ArrayList<>();

  @TempDir private Path directory;

  @Simulated(seeds = 4)
  void anyFaults_keepAllAcknowledgedWrites(Simulation simulation) {
    Dice dice = new Dice(simulation);
    boolean isOnDisk = dice.oneIn(2);
    try (TestCluster cluster =
        TestCluster.open(
            o -> (isOnDisk ? o.directory(directory) : o).config(c -> c.snapshotEntries(10)))) {
      for (int round = 0; round < 8; round++) {
        TestMember target = dice.oneIn(2) ? cluster.leader() : dice.pick(cluster.members());
        TestMember other = dice.pick(cluster.members().stream().filter(m -> m != target).toList());
        inject(dice, cluster, target, other);
        write(other, round);
        heal(cluster, target);
      }
      for (TestMember member : cluster.members()) {
        assertThat(member.store().kv().range(KeyRange.prefix("/")).keyValues())
            .extracting(KeyValue::keyUtf8)
            .containsAll(acknowledged);
      }
    }
  }

  private static void inject(Dice dice, TestCluster cluster, TestMember target, TestMember other) {
    switch (dice.below(8)) {
      case 0 -> target.stop();
      case 1 -> target.kill();
      case 2 -> target.pause();
      case 3 -> cluster.network().isolate(target);
      case 4 -> cluster.network().cut(target, other);
      case 5 -> cluster.network().drop(target, other, 0.2);
      case 6 -> cluster.network().delay(target, other, Duration.ZERO, Duration.ofMillis(200));
      default -> {
        target.kill();
        target.loseDisk();
      }
    }
  }

  private void write(TestMember member, int round) {
    for (int i = 0; i < 12; i++) {
      String key = "/" + round + "/" + i;
      try {
        member.store().kv().put(key, "v");
        acknowledged.add(key);
      } catch (UnavailableException | IndeterminateException e) {
        return;
      }
    }
  }

  private static void heal(TestCluster cluster, TestMember target) {
    cluster.network().heal();
    if (target.isPaused()) {
      target.resume();
    } else if (!target.isUp()) {
      target.restart();
    }
    target.store().cluster().awaitReady(Duration.ofMinutes(1));
    cluster.awaitConverged();
  }
}
