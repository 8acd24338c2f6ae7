package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequestClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.protobuf.Message;

/**
 * Forwards the response to an append. For entries that were received before, jraft responds once
 * the log has been written up to them, and acknowledges them even if that write failed.
 */
final class Acknowledgement extends RpcRequestClosure {
  private final CommittingNode node;
  private final LogId end;
  private final long receivedNanos;
  private final RpcRequestClosure done;

  Acknowledgement(CommittingNode node, AppendEntriesRequest append, RpcRequestClosure done) {
    super(done.getRpcCtx());
    this.node = node;
    this.end = new LogId(append.getPrevLogIndex() + append.getEntriesCount(), append.getTerm());
    this.receivedNanos = node.heldPromise().now();
    this.done = done;
  }

  @Override
  public void sendResponse(Message response) {
    if (!CommittingNode.isConfirmation(response)) {
      done.sendResponse(response);
    } else if (node.hasLogFailed()) {
      done.run(new Status(RaftError.EIO, "The log cannot be written."));
    } else {
      done.sendResponse(response);
      node.heldPromise().onAcknowledged(end, receivedNanos);
      node.received().commitEarly(node.heldPromise().use());
    }
  }
}
