package io.replistore.raft.internal.common.extensions;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.replistore.raft.shaded.protobuf.ByteString;
import io.replistore.raft.shaded.protobuf.CodedOutputStream;
import io.replistore.raft.shaded.protobuf.Message;
import io.replistore.raft.shaded.protobuf.UnknownFieldSet;
import io.replistore.raft.shaded.protobuf.UnknownFieldSet.Field;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * The fields that this store adds to jraft's messages. They are unknown protobuf fields, which
 * jraft and older releases ignore. Their numbers are far above any that jraft is likely to use.
 *
 * <p>Released members read these numbers, so none may change or be reused on the same message.
 */
public enum RaftExtensions {
  /** The sender's cluster ID. */
  CLUSTER_ID(1_000, Encoding.FIXED64, Message.class),

  /** On a probe, the checksum of the entry that it names as its previous one. */
  PREVIOUS_CHECKSUM(1_001, Encoding.FIXED64, AppendEntriesRequest.class),

  /** How long a follower's disk or apply thread delays entries, in nanoseconds. */
  DELAY(1_001, Encoding.VARINT, AppendEntriesResponse.class),

  /** The term of a read's sender, or the term in which the returned index is committed. */
  READ_TERM(1_002, Encoding.VARINT, ReadIndexRequest.class, ReadIndexResponse.class),

  /** The names of the voters that keep asking a follower for pre-votes. */
  STRANDED(1_003, Encoding.TEXT, AppendEntriesResponse.class),

  /** The leader holds no leader lease in its term. */
  NO_LEASE(1_010, Encoding.VARINT, AppendEntriesRequest.class),

  /** On a heartbeat, promises its previous entry. On a response, offers to take promises. */
  PROMISE(1_011, Encoding.VARINT, AppendEntriesRequest.class, AppendEntriesResponse.class),

  /** The term, first index and last index of the promises that a follower will not use. */
  DECLINED(1_012, Encoding.VARINT, AppendEntriesResponse.class);

  private enum Encoding {
    VARINT,
    FIXED64,
    TEXT
  }

  private final int number;
  private final Encoding encoding;

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<Class<?>> carriers;

  RaftExtensions(int number, Encoding encoding, Class<?>... carriers) {
    this.number = number;
    this.encoding = encoding;
    this.carriers = List.of(carriers);
  }

  int number() {
    return number;
  }

  /** Whether messages of this type may have this field. */
  boolean fits(Message message) {
    return carriers.stream().anyMatch(type -> type.isInstance(message));
  }

  public boolean isOn(Message message) {
    return message.getUnknownFields().hasField(number);
  }

  /** Empty if {@code message} lacks this field. */
  public List<Long> numbersIn(Message message) {
    Field field = message.getUnknownFields().getField(number);
    return encoding == Encoding.FIXED64 ? field.getFixed64List() : field.getVarintList();
  }

  /** 0 if {@code message} lacks this field. Each relay appends a value, and the last one counts. */
  public long numberIn(Message message) {
    List<Long> numbers = numbersIn(message);
    return numbers.isEmpty() ? 0 : numbers.getLast();
  }

  public List<String> textsIn(Message message) {
    List<ByteString> texts = message.getUnknownFields().getField(number).getLengthDelimitedList();
    return texts.stream().map(ByteString::toStringUtf8).toList();
  }

  /** Adds this field as a flag, for {@link #isOn}. */
  public <M extends Message> M flag(M message) {
    return addTo(message, 1);
  }

  public <M extends Message> M addTo(M message, long... numbers) {
    Field.Builder field = Field.newBuilder();
    Arrays.stream(numbers)
        .forEach(encoding == Encoding.FIXED64 ? field::addFixed64 : field::addVarint);
    return merge(message, field);
  }

  public <M extends Message> M addTo(M message, List<String> texts) {
    Field.Builder field = Field.newBuilder();
    texts.forEach(text -> field.addLengthDelimited(ByteString.copyFromUtf8(text)));
    return merge(message, field);
  }

  @SuppressWarnings("unchecked") // A message's builder builds the same type.
  private <M extends Message> M merge(M message, Field.Builder field) {
    assert fits(message) : this + " on " + message.getClass();
    UnknownFieldSet fields = UnknownFieldSet.newBuilder().addField(number, field.build()).build();
    return (M) message.toBuilder().mergeUnknownFields(fields).build();
  }

  /** Serializes {@code message}, appending {@code clusterId} unless it is 0. */
  public static byte[] encode(Message message, long clusterId) {
    if (clusterId == 0) {
      return message.toByteArray();
    }
    int length = message.getSerializedSize();
    byte[] body =
        new byte[length + CodedOutputStream.computeFixed64Size(CLUSTER_ID.number, clusterId)];
    CodedOutputStream out = CodedOutputStream.newInstance(body);
    try {
      message.writeTo(out);
      out.writeFixed64(CLUSTER_ID.number, clusterId);
    } catch (IOException e) {
      throw new IllegalStateException("message is larger than its computed size", e);
    }
    return body;
  }
}
