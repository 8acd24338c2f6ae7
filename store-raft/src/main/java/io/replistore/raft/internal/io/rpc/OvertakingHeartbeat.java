package io.replistore.raft.internal.io.rpc;

import io.replistore.raft.internal.io.transport.call.CallFailedException;
import io.replistore.raft.internal.io.transport.call.CallListener;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.protobuf.Message;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A heartbeat to a member whose link is full of entries. It is sent twice, and the first response
 * counts: the original waits its turn and delivers the commit index, and a copy overtakes the
 * entries, so that load causes no election.
 */
final class OvertakingHeartbeat implements CallListener {
  private final CallListener listener;
  private final AtomicBoolean isOver = new AtomicBoolean();

  OvertakingHeartbeat(CallListener listener) {
    this.listener = listener;
  }

  /**
   * A heartbeat that matches any log, because the follower lacks the entries that it overtakes. Its
   * response still proves that the follower accepts the leader's term, and it commits nothing.
   */
  static Message copyOf(Message heartbeat) {
    return ((AppendEntriesRequest) heartbeat)
        .toBuilder().setPrevLogIndex(0).setPrevLogTerm(0).build();
  }

  /** Throws if the original is not sent; the listener is then not called. */
  void send(Peers peers, String member, byte[] original, byte[] copy, Duration timeout)
      throws CallFailedException {
    peers.call(member, MessageType.APPEND, original, timeout, this);
    try {
      peers.callUrgently(member, MessageType.APPEND, copy, timeout, new OfCopy());
    } catch (CallFailedException e) {
      // The original reports the result.
    }
  }

  @Override
  public void onResponse(int type, byte[] body) {
    if (isOver.compareAndSet(false, true)) {
      listener.onResponse(type, body);
    }
  }

  @Override
  public void onFailure(CallFailedException failure) {
    if (isOver.compareAndSet(false, true)) {
      listener.onFailure(failure);
    }
  }

  private final class OfCopy implements CallListener {
    @Override
    public void onResponse(int type, byte[] body) {
      OvertakingHeartbeat.this.onResponse(type, body);
    }

    @Override
    public void onFailure(CallFailedException failure) {
      // The original reports the result.
    }
  }
}
