package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.ChangingCluster;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader removes itself because no leadership transfer was possible. */
class LeaderWithoutVoteTest {
  @TempDir Path root;

  private static Status read(NodeImpl node) {
    CompletableFuture<Status> response = new CompletableFuture<>();
    node.handleReadIndexRequest(
        ReadIndexRequest.newBuilder()
            .setGroupId(node.getGroupId())
            .setServerId(node.getServerId().toString())
            .build(),
        new RpcResponseClosureAdapter<ReadIndexResponse>() {
          @Override
          public void run(Status status) {
            response.complete(status);
          }
        });
    return response.join();
  }

  /** The other member is now the sole voter and may have elected itself. */
  @Test
  void read_leaderIsPartitionedWhileItIsRemoved_isRejected() {
    try (ChangingCluster cluster = ChangingCluster.calm(root, "a", "b")) {
      String leader = cluster.leader();
      cluster.get(leader).kv().put("k", "v");
      NodeImpl node = (NodeImpl) cluster.member(leader).node().get().node();
      PeerId self = node.getServerId();
      assertThat(read(node).isOk()).isTrue();

      cluster.isolate(leader);
      node.removePeer(self, status -> {});
      await().until(() -> !node.listPeers().contains(self));

      assertThat(read(node).isOk()).isFalse();
    }
  }
}
