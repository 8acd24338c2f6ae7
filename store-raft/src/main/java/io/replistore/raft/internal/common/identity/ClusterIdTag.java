package io.replistore.raft.internal.common.identity;

import io.replistore.raft.shaded.protobuf.CodedOutputStream;
import io.replistore.raft.shaded.protobuf.Message;
import java.io.IOException;
import java.util.List;

/**
 * Appends the cluster ID to a Raft message as an unknown protobuf field, which older releases
 * ignore.
 */
public final class ClusterIdTag {
  /** Far above any field number that jraft is likely to use. */
  private static final int FIELD = 1_000;

  private ClusterIdTag() {}

  /** Serializes {@code message}, appending {@code clusterId} unless it is 0. */
  public static byte[] encode(Message message, long clusterId) {
    if (clusterId == 0) {
      return message.toByteArray();
    }
    int length = message.getSerializedSize();
    byte[] body = new byte[length + CodedOutputStream.computeFixed64Size(FIELD, clusterId)];
    CodedOutputStream out = CodedOutputStream.newInstance(body);
    try {
      message.writeTo(out);
      out.writeFixed64(FIELD, clusterId);
    } catch (IOException e) {
      throw new IllegalStateException("message is larger than its computed size", e);
    }
    return body;
  }

  /** The cluster ID in {@code message}; 0 if there is none. */
  public static long of(Message message) {
    List<Long> found = message.getUnknownFields().getField(FIELD).getFixed64List();
    return found.isEmpty() ? 0 : found.getLast();
  }
}
