package io.replistore.raft.internal.io.jraft;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.protobuf.Message;
import io.replistore.raft.shaded.protobuf.UnknownFieldSet;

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

  private static final UnknownFieldSet TAG =
      UnknownFieldSet.newBuilder()
          .addField(FIELD, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  private PromiseTag() {}

  static Message addTo(Message response) {
    return response.toBuilder().mergeUnknownFields(TAG).build();
  }

  static AppendEntriesRequest addTo(AppendEntriesRequest.Builder heartbeat) {
    return heartbeat.mergeUnknownFields(TAG).build();
  }

  static boolean isOn(Message message) {
    return message.getUnknownFields().hasField(FIELD);
  }
}
