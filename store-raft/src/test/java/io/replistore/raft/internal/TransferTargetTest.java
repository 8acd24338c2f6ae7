package io.replistore.raft.internal;

import static io.replistore.raft.ChangingCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.Role;
import io.replistore.core.OwnThread;
import io.replistore.raft.ChangingCluster;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.Transfers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransferTargetTest {
  @TempDir Path root;

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void transfer_oneFollowerIsDown_theOtherLeads(int down) {
    try (ChangingCluster cluster = ChangingCluster.calm(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String killed = cluster.others(leader).get(down);
      String next = cluster.others(leader).get(1 - down);
      JRaftNode node = cluster.member(leader).node().get();
      // Otherwise a follower is skipped because it lags.
      cluster.get(leader).kv().put("k", "v");
      await()
          .until(() ->
              node.followers().entriesMissingAt(id(killed))
                      + node.followers().entriesMissingAt(id(next))
                  == 0);
      cluster.kill(killed);
      await().until(() -> !node.followers().isResponding(id(killed)));

      assertThat(Transfers.of(node).transferToAnyOf(List.of(id(killed), id(next)))).isTrue();
      await().until(() -> cluster.get(next).status().role() == Role.LEADER);
    }
  }

  /**
   * Neither the clock thread nor the thread that receives the last peer response may block on the
   * node.
   */
  @Test
  void transferLeadership_nodeIsBusy_blocksOnlyACallThread() {
    try (ChangingCluster cluster = ChangingCluster.calm(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String next = cluster.others(leader).get(0);
      await().until(() -> cluster.member(leader).node().get().followers().isResponding(id(next)));
      Lock busy = cluster.member(leader).node().get().node().writeLock();
      CompletableFuture<Void> transfer;
      busy.lock();
      try {
        transfer = OwnThread.run(() -> cluster.get(leader).cluster().transferLeadership(id(next)));
        await().until(() -> waiting().findAny().isPresent());
        assertThat(waiting()).allMatch(name -> name.startsWith("replistore-" + leader + "-call-"));
      } finally {
        busy.unlock();
      }
      transfer.join();
      await().until(() -> cluster.get(next).status().role() == Role.LEADER);
    }
  }

  /** The threads that are transferring leadership. */
  private static Stream<String> waiting() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread ->
            Stream.of(thread.getValue())
                .anyMatch(call ->
                    call.getClassName().equals(GuardedNode.class.getName())
                        && call.getMethodName().equals("transferLeadershipTo")))
        .map(thread -> thread.getKey().getName());
  }
}
