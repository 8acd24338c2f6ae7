package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Negotiates and carries the promises of an {@link EarlyCommit}. On a response to a heartbeat, the
 * tag means that the follower takes promises. On a heartbeat, the tag promises the entry that the
 * heartbeat names as its previous one. The tag is an unknown protobuf field, which other releases
 * ignore and never send.
 */
final class PromiseTag {
  /** The node must return a response to a promise, but the transport drops it. */
  static final Message UNSENT_RESPONSE =
      AppendEntriesResponse.newBuilder().setTerm(0).setSuccess(false).build();

  private PromiseTag() {}

  /**
   * Offers to take promises, or else names the promises that this follower has {@code declined}.
   */
  static Message addTo(Message response, HeldPromise.@Nullable Declined declined) {
    return declined == null
        ? RaftExtensions.PROMISE.flag(response)
        : RaftExtensions.DECLINED.addTo(
            response, declined.term(), declined.first(), declined.last());
  }

  static Optional<HeldPromise.Declined> declinedIn(Message response) {
    List<Long> range = RaftExtensions.DECLINED.numbersIn(response);
    return range.size() == 3
        ? Optional.of(new HeldPromise.Declined(range.get(0), range.get(1), range.get(2)))
        : Optional.empty();
  }

  static AppendEntriesRequest addTo(AppendEntriesRequest.Builder heartbeat) {
    return RaftExtensions.PROMISE.flag(heartbeat.build());
  }

  static boolean isOn(Message message) {
    return RaftExtensions.PROMISE.isOn(message);
  }
}
