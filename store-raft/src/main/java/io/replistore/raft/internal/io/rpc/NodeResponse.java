package io.replistore.raft.internal.io.rpc;

import io.replistore.raft.internal.io.transport.call.RequestHandler.Reply;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.Connection;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcContext;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import io.replistore.raft.shaded.protobuf.Message;

/** Sends the Raft node's response to the requesting member. */
final class NodeResponse extends RpcRequestClosure {
  NodeResponse(MessageType type, Reply reply) {
    super(new Context(type, reply));
  }

  /** Forwards the response to a ReadIndex request. */
  static final class OfReadIndex extends RpcResponseClosureAdapter<RpcRequests.ReadIndexResponse> {
    private final RpcRequestClosure done;

    OfReadIndex(RpcRequestClosure done) {
      this.done = done;
    }

    @Override
    public void run(Status status) {
      RpcRequests.ReadIndexResponse response = getResponse();
      if (response != null) {
        done.sendResponse(response);
      } else {
        done.run(status);
      }
    }
  }

  private record Context(MessageType type, Reply reply) implements RpcContext {
    @Override
    public void sendResponse(Object response) {
      Message answer = (Message) response;
      reply.respond(type.responseTypeOf(answer), answer.toByteArray());
    }

    @Override
    public Connection getConnection() {
      throw new UnsupportedOperationException("a request has no access to its connection");
    }

    @Override
    public String getRemoteAddress() {
      return "another member";
    }
  }
}
