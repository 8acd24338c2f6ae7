package io.replistore.raft.internal.io.jraft.election;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.protobuf.Message;
import io.replistore.raft.shaded.protobuf.UnknownFieldSet;

/**
 * A leader's statement that it holds no leader lease in its term, so that {@link CrashFailover} may
 * replace that leader at any moment. The tag is an unknown protobuf field, which older releases
 * ignore and never send.
 */
public final class NoLeaseTag {
  /** Unique among our fields in Raft messages. */
  private static final int FIELD = 1_010;

  private static final UnknownFieldSet TAG =
      UnknownFieldSet.newBuilder()
          .addField(FIELD, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  private NoLeaseTag() {}

  /** Tags a heartbeat or a probe. Returns other requests unchanged. */
  public static Message addTo(Message request) {
    return request instanceof AppendEntriesRequest append && append.getEntriesCount() == 0
        ? append.toBuilder().mergeUnknownFields(TAG).build()
        : request;
  }

  static boolean isOn(AppendEntriesRequest request) {
    return request.getUnknownFields().hasField(FIELD);
  }
}
