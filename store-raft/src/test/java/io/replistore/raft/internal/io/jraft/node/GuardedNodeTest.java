package io.replistore.raft.internal.io.jraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeMetrics;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.State;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public class GuardedNodeTest {
  private static final Duration ELECTION = Duration.ofMillis(400);

  /** A node that was never started. */
  public static GuardedNode node() {
    ManualTicker ticker = new ManualTicker();
    LeaderTracker leadership = new LeaderTracker(MemberId.of("a"));
    return new GuardedNode(
        "test",
        PeerId.parsePeer("127.0.0.1:7401"),
        Optional.empty(),
        new LeaderLease(leadership, new FakePort(), ticker, ELECTION, false),
        new AdaptiveElectionTimeout(ticker, ELECTION));
  }

  @Test
  void handleHeartbeat_nodeIsNotRunning_respondsWithAPlainError()
      throws ReflectiveOperationException {
    GuardedNode stopped = node();
    set(stopped, "metrics", new NodeMetrics(false));
    AppendEntriesRequest heartbeat =
        AppendEntriesRequest.newBuilder()
            .setGroupId("test")
            .setServerId("127.0.0.1:7402")
            .setPeerId("127.0.0.1:7401")
            .setTerm(6)
            .setPrevLogTerm(6)
            .setPrevLogIndex(100)
            .setCommittedIndex(99)
            .build();

    assertThat(stopped.handleAppendEntriesRequest(heartbeat, null))
        .isInstanceOfSatisfying(
            ErrorResponse.class, error -> assertThat(error.getUnknownFields().asMap()).isEmpty());
  }

  /** Otherwise one member that receives nothing would depose a leader that all others follow. */
  @Test
  void handlePreVoteRequest_onTheLeader_isRejected() throws ReflectiveOperationException {
    GuardedNode leader = node();
    set(leader, "state", State.STATE_LEADER);
    RequestVoteRequest request =
        RequestVoteRequest.newBuilder()
            .setGroupId("test")
            .setServerId("127.0.0.1:7402")
            .setPeerId("127.0.0.1:7401")
            .setTerm(6)
            .setLastLogTerm(5)
            .setLastLogIndex(100)
            .setPreVote(true)
            .build();

    assertThat(leader.handlePreVoteRequest(request))
        .isEqualTo(RequestVoteResponse.newBuilder().setTerm(5).setGranted(false).build());
  }

  private static void set(GuardedNode node, String name, Object value)
      throws ReflectiveOperationException {
    Field field = NodeImpl.class.getDeclaredField(name);
    field.setAccessible(true);
    field.set(node, value);
  }
}
