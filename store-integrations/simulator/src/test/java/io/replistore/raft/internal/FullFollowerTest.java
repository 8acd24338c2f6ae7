package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.ChangingCluster;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.simulator.Simulated;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower has no space for the entries that it lacks. */
@Simulated(seeds = 1)
@NeedsProcesses
class FullFollowerTest {
  private static final Duration ELECTION = Duration.ofMillis(900);
  private static final Duration HEARTBEAT = ELECTION.dividedBy(AdaptiveElectionTimeout.HEARTBEATS);

  @TempDir Path root;

  private static long appendsSent(RaftMember leader) throws ReflectiveOperationException {
    Field counter = Replicator.class.getDeclaredField("appendEntriesCounter");
    counter.setAccessible(true);
    long sum = 0;
    for (ThreadId replicator : leader.node().get().node().replicatorIds()) {
      sum += counter.getLong(Replicator.of(replicator));
    }
    return sum;
  }

  @Test
  void idleLeader_resendsNothing_andResumesAsSoonAsThereIsSpace() throws Exception {
    try (ChangingCluster cluster = ChangingCluster.electingAfter(ELECTION, root, "a", "b", "c")) {
      RaftMember leader = cluster.member(cluster.leader());
      RaftMember follower = cluster.member(cluster.followers().get(0));
      ReplicatedStore full = follower.store();
      leader.store().kv().put("k", "before");
      await().until(() -> full.kv().get("k", o -> o.serializable()).exists());
      AtomicBoolean hasSpace = new AtomicBoolean();
      follower.node().get().node().guardSpace(bytes -> hasSpace.get(), bytes -> {});
      leader.store().kv().put("k", "after");
      Thread.sleep(HEARTBEAT.multipliedBy(4).toMillis());

      long sent = appendsSent(leader);
      Thread.sleep(HEARTBEAT.multipliedBy(20).toMillis());
      assertThat(appendsSent(leader)).isEqualTo(sent);

      // The watchdog restarts the replication meanwhile.
      Thread.sleep(HEARTBEAT.multipliedBy(60).toMillis());
      hasSpace.set(true);
      Thread.sleep(HEARTBEAT.plusMillis(100).toMillis());
      assertThat(full.kv().get("k", o -> o.serializable()).utf8()).isEqualTo("after");
    }
  }
}
