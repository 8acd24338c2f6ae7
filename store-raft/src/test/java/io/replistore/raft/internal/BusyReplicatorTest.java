package io.replistore.raft.internal;

import static io.replistore.raft.ChangingCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.GetResult;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.ChangingCluster;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.node.Handover;
import io.replistore.raft.internal.io.jraft.node.Transfers;
import io.replistore.raft.shaded.alipay.sofa.jraft.ReplicatorGroup;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The leader sends a follower a large part of the log, which blocks other senders to that follower.
 */
class BusyReplicatorTest {
  @TempDir Path root;

  /** Runs {@code call} on {@code leader} while it replicates to a follower. */
  private static <T> T whileSending(ChangingCluster cluster, RaftMember leader, Supplier<T> call) {
    ReplicatorGroup replicators = leader.node().get().node().replicatorGroup();
    ThreadId busy =
        replicators.getReplicator(PeerIds.of(Incarnation.first(id(cluster.followers().get(0)))));
    CompletableFuture<Void> isSent = new CompletableFuture<>();
    CompletableFuture<Void> sending =
        OwnThread.run(() -> {
          busy.lock();
          isSent.join();
          busy.unlock();
        });
    await().until(busy::isLocked);

    CompletableFuture<T> called = OwnThread.call(call::get);
    try {
      await().until(called::isDone);
    } finally {
      isSent.complete(null);
      sending.join();
    }
    return called.join();
  }

  @Test
  void get_leaderIsReplicatingToAMember_doesNotBlockTheCaller() {
    try (ChangingCluster cluster = ChangingCluster.calm(root, "a", "b", "c")) {
      RaftMember leader = cluster.member(cluster.leader());
      leader.store().kv().put("k", "v");

      CompletableFuture<GetResult> read =
          whileSending(cluster, leader, () -> leader.store().async().kv().get("k"));

      assertThat(read.join().utf8()).isEqualTo("v");
    }
  }

  @Test
  void transfer_leaderIsReplicatingToAMember_choosesAnotherTarget() {
    try (ChangingCluster cluster = ChangingCluster.calm(root, "a", "b", "c")) {
      RaftMember leader = cluster.member(cluster.leader());
      leader.store().kv().put("k", "v");
      Handover.Prepared prepared = Transfers.of(leader.node().get());
      List<MemberId> voters = Stream.of("a", "b", "c").map(MemberId::of).toList();

      assertThat(whileSending(cluster, leader, () -> prepared.transferToAnyOf(voters))).isTrue();
    }
  }
}
