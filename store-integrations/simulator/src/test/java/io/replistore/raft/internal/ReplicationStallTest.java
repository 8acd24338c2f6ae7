package io.replistore.raft.internal;

import static io.replistore.raft.ChangingCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.ChangingCluster;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.shaded.alipay.sofa.jraft.ReplicatorGroup;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.simulator.Simulated;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** jraft loses the task that would wake the replicator of a follower. */
@Simulated(seeds = 1)
@NeedsProcesses
class ReplicationStallTest {
  @TempDir Path root;

  private static GuardedNode node(RaftMember member) {
    return member.node().get().node();
  }

  private static ThreadId replicator(RaftMember leader, String member) {
    ReplicatorGroup group = node(leader).replicatorGroup();
    return group.getReplicator(PeerIds.of(Incarnation.first(id(member))));
  }

  /** Makes the replicator wait for entries, and drops its wake-up. */
  private static void loseTheWakeUp(RaftMember leader, String member) {
    LogManager manager = node(leader).logManager();
    ThreadId replicator = replicator(leader, member);
    await()
        .until(() -> {
          long waits = Replicator.of(replicator).waitId();
          return waits >= 0 && manager.removeWaiter(waits);
        });
  }

  @Test
  void replication_stalls_showsInTheHealthAndResumesAutomatically() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String stalled = cluster.followers().get(0);
      ReplicatedStore store = cluster.get(leader);
      store.kv().put("k", "before");
      await().until(() -> cluster.get(stalled).kv().get("k", o -> o.serializable()).exists());
      // Directly after the bootstrap, other traffic can end the stall.
      await().until(() -> store.cluster().health().isHealthy());
      List<Condition> received = new CopyOnWriteArrayList<>();
      store
          .cluster()
          .addHealthListener(health ->
              health.members().stream()
                  .filter(m -> m.member().id().equals(id(stalled)))
                  .forEach(m -> received.add(m.condition())));
      loseTheWakeUp(cluster.member(leader), stalled);
      long term = store.status().term().value();
      store.kv().put("k", "after");

      await()
          .atMost(ChangingCluster.LONG)
          .until(() ->
              cluster.get(stalled).kv().get("k", o -> o.serializable()).utf8().equals("after"));
      assertThat(store.status().term().value()).as("the leader is unchanged").isEqualTo(term);
      await().until(() -> received.contains(Condition.STALLED));
      await().until(() -> received.get(received.size() - 1) == Condition.HEALTHY);
    }
  }

  /** Nothing can be committed then, so the follower does not lag behind the commit index. */
  @Test
  void replication_stallsAndIsNeededForAMajority_resumesAutomatically() {
    try (ChangingCluster cluster = new ChangingCluster(root, ChangingCluster.LONG, "a", "b")) {
      RaftMember leader = cluster.member(cluster.leader());
      leader.store().kv().put("k", "before");
      loseTheWakeUp(leader, cluster.followers().get(0));

      leader.store().kv().put("k", "after");

      assertThat(leader.store().status().isLeader()).isTrue();
    }
  }

  /**
   * A snapshot is offered while responses to earlier probes are in flight. They make jraft close
   * the snapshot, but still wait for the end of its transfer.
   */
  @Test
  void replication_waitsForAClosedSnapshot_resumesAutomatically() throws Exception {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      RaftMember leader = cluster.member(cluster.leader());
      String stalled = cluster.followers().get(0);
      leader.store().kv().put("k", "before");
      await().until(() -> cluster.get(stalled).kv().get("k", o -> o.serializable()).exists());
      loseTheWakeUp(leader, stalled);
      Object replicator = replicator(leader, stalled).getData();
      Field state = replicator.getClass().getDeclaredField("state");
      state.setAccessible(true);
      state.set(replicator, Replicator.State.Snapshot);
      leader.store().kv().put("k", "after");

      await()
          .atMost(ChangingCluster.LONG)
          .until(() ->
              cluster.get(stalled).kv().get("k", o -> o.serializable()).utf8().equals("after"));
    }
  }
}
