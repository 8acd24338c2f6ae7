package io.replistore.raft.internal.io.jraft.election;

import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.Connection;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RaftServerService;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcContext;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import io.replistore.raft.shaded.protobuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * Makes a node start an election immediately, as a leader does when it transfers leadership to that
 * node.
 */
public final class TimeoutNow {
  private static final RpcContext NO_REQUESTER = new NoRequester();

  private TimeoutNow() {}

  /**
   * Makes {@code node} start an election from its current term. Does nothing unless it is a
   * follower.
   */
  public static void send(RaftServerService node, Members members) {
    Message rejection = query(node, members, 0);
    if (rejection instanceof TimeoutNowResponse response && response.getTerm() > 0) {
      // The node rejected the term; its response contains the current one.
      query(node, members, response.getTerm());
    }
  }

  /** Asks {@code node} to start an election; returns null if it does, otherwise its rejection. */
  private static @Nullable Message query(RaftServerService node, Members members, long term) {
    String self = PeerIds.of(members, members.self()).toString();
    TimeoutNowRequest request =
        TimeoutNowRequest.newBuilder()
            .setGroupId(members.cluster())
            .setServerId(self)
            .setPeerId(self)
            .setTerm(term)
            .build();
    return node.handleTimeoutNowRequest(request, new RpcRequestClosure(NO_REQUESTER));
  }

  /** A context that discards the response. */
  private static final class NoRequester implements RpcContext {
    @Override
    public void sendResponse(Object response) {
      // Success shows in the election that follows.
    }

    @Override
    public Connection getConnection() {
      throw new UnsupportedOperationException("a local request has no connection");
    }

    @Override
    public String getRemoteAddress() {
      return "this member";
    }
  }
}
