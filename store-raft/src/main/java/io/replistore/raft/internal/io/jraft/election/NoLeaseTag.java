package io.replistore.raft.internal.io.jraft.election;

import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.protobuf.Message;

/**
 * A leader's statement that it holds no leader lease in its term, so that {@link CrashFailover} may
 * replace that leader at any moment. Older releases never send the tag.
 */
public final class NoLeaseTag {
  private NoLeaseTag() {}

  /** Tags a heartbeat or a probe. Returns other requests unchanged. */
  public static Message addTo(Message request) {
    return request instanceof AppendEntriesRequest append && append.getEntriesCount() == 0
        ? RaftExtensions.NO_LEASE.flag(append)
        : request;
  }
}
