package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower hears from the winner of an election before the other messages of that election. */
class LateElectionMessageTest {
  private static final String CLUSTER = "late-election";
  private static final String WINNER = "b:1";
  private static final long TERM = 5;

  private RaftMember member;
  private GuardedNode node;

  @BeforeEach
  void followTheWinner(@TempDir Path root) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName(CLUSTER)
            .self("a", "127.0.0.1:1")
            .dataDirectory(root)
            .electionTimeout(Duration.ofMinutes(1))
            .build();
    member =
        RaftMember.open(
            config,
            MemberEnvironment.on(new MemoryDisk(root), new InProcessNetwork(1), new PauseGate()));
    member.store().kv().put("k", "v");
    node = member.node().get().node();
    node.handleAppendEntriesRequest(
        AppendEntriesRequest.newBuilder()
            .setGroupId(CLUSTER)
            .setServerId(WINNER)
            .setPeerId("a:1")
            .setTerm(TERM)
            .setPrevLogIndex(0)
            .setPrevLogTerm(0)
            .setCommittedIndex(0)
            .build(),
        new RpcRequestClosure(null));
    assertThat(node.getLeaderId()).hasToString(WINNER);
  }

  @AfterEach
  void close() {
    member.store().close();
  }

  @Test
  void vote_leaderOfThatTermIsKnown_isRejectedAndTheLeaderStays() {
    RequestVoteRequest request =
        RequestVoteRequest.newBuilder()
            .setGroupId(CLUSTER)
            .setServerId(WINNER)
            .setPeerId("a:1")
            .setTerm(TERM)
            .setLastLogIndex(100)
            .setLastLogTerm(TERM - 1)
            .setPreVote(false)
            .build();

    assertThat(node.handleRequestVoteRequest(request))
        .isEqualTo(RequestVoteResponse.newBuilder().setTerm(TERM).setGranted(false).build());
    assertThat(node.getLeaderId()).hasToString(WINNER);
  }

  /**
   * A former leader's replicator calls that method when a response has a newer term than its own.
   */
  @Test
  void increaseTermTo_currentTerm_theLeaderStays() throws ReflectiveOperationException {
    Method increase = NodeImpl.class.getDeclaredMethod("increaseTermTo", long.class, Status.class);
    increase.setAccessible(true);

    increase.invoke(node, TERM, new Status());

    assertThat(node.getLeaderId()).hasToString(WINNER);
  }
}
