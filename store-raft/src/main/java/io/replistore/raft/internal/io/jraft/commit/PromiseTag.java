package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.protobuf.Message;
import io.replistore.raft.shaded.protobuf.UnknownFieldSet;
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

  /** Unique among our fields in Raft messages. */
  private static final int FIELD = 1_011;

  private static final int DECLINED_FIELD = 1_012;

  private static final UnknownFieldSet TAG =
      UnknownFieldSet.newBuilder()
          .addField(FIELD, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  private PromiseTag() {}

  /**
   * Offers to take promises, or else names the promises that this follower has {@code declined}.
   */
  static Message addTo(Message response, HeldPromise.@Nullable Declined declined) {
    if (declined == null) {
      return response.toBuilder().mergeUnknownFields(TAG).build();
    }
    UnknownFieldSet.Field range =
        UnknownFieldSet.Field.newBuilder()
            .addVarint(declined.term())
            .addVarint(declined.first())
            .addVarint(declined.last())
            .build();
    return response.toBuilder()
        .mergeUnknownFields(UnknownFieldSet.newBuilder().addField(DECLINED_FIELD, range).build())
        .build();
  }

  static Optional<HeldPromise.Declined> declinedIn(Message response) {
    List<Long> range = response.getUnknownFields().getField(DECLINED_FIELD).getVarintList();
    return range.size() == 3
        ? Optional.of(new HeldPromise.Declined(range.get(0), range.get(1), range.get(2)))
        : Optional.empty();
  }

  static AppendEntriesRequest addTo(AppendEntriesRequest.Builder heartbeat) {
    return heartbeat.mergeUnknownFields(TAG).build();
  }

  static boolean isOn(Message message) {
    return message.getUnknownFields().hasField(FIELD);
  }
}
