package io.replistore.raft.internal.io.rpc;

import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.shaded.protobuf.InvalidProtocolBufferException;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The message types between members. The codes are part of the protocol. Unlisted messages are
 * rejected, in particular jraft's administration commands.
 */
record MessageType(int code, Message request, Message response) {
  /** A Raft error, as the response to any request. */
  static final int ERROR = 0;

  /** Entries of the log, or a heartbeat. */
  static final int APPEND = 2;

  /** A follower's request for the leader's commit index. */
  static final int READ_INDEX = 5;

  /** A request of release 0.1.0, which has no header, and is rejected. */
  static final int CALL_WITHOUT_HEADER = 7;

  /** A {@code PeerCalls} request or its response, prefixed with a {@code MessageHeader}. */
  static final int CALL_WITH_HEADER = 8;

  private static final List<MessageType> ALL =
      List.of(
          new MessageType(
              1,
              RpcRequests.RequestVoteRequest.getDefaultInstance(),
              RpcRequests.RequestVoteResponse.getDefaultInstance()),
          new MessageType(
              APPEND,
              RpcRequests.AppendEntriesRequest.getDefaultInstance(),
              RpcRequests.AppendEntriesResponse.getDefaultInstance()),
          new MessageType(
              3,
              RpcRequests.TimeoutNowRequest.getDefaultInstance(),
              RpcRequests.TimeoutNowResponse.getDefaultInstance()),
          new MessageType(
              4,
              RpcRequests.InstallSnapshotRequest.getDefaultInstance(),
              RpcRequests.InstallSnapshotResponse.getDefaultInstance()),
          new MessageType(
              READ_INDEX,
              RpcRequests.ReadIndexRequest.getDefaultInstance(),
              RpcRequests.ReadIndexResponse.getDefaultInstance()),
          new MessageType(
              6,
              RpcRequests.GetFileRequest.getDefaultInstance(),
              RpcRequests.GetFileResponse.getDefaultInstance()));

  private static final Map<Integer, MessageType> BY_CODE = indexBy(MessageType::code);
  private static final Map<Class<?>, MessageType> BY_REQUEST =
      indexBy(type -> type.request.getClass());

  private static <K> Map<K, MessageType> indexBy(Function<MessageType, K> key) {
    return ALL.stream().collect(Collectors.toUnmodifiableMap(key, type -> type));
  }

  static Optional<MessageType> of(int code) {
    return Optional.ofNullable(BY_CODE.get(code));
  }

  static Optional<MessageType> ofRequest(Object request) {
    return Optional.ofNullable(BY_REQUEST.get(request.getClass()));
  }

  Message parseRequest(byte[] body) throws InvalidProtocolBufferException {
    return request.getParserForType().parseFrom(body);
  }

  /** Parses a response whose frame has the type {@code responseType}. */
  Message parseResponse(int responseType, byte[] body) throws InvalidProtocolBufferException {
    if (responseType == ERROR) {
      RpcRequests.ErrorResponse error = RpcRequests.ErrorResponse.parseFrom(body);
      return isPastTheSnapshot(error)
          ? RpcRequests.InstallSnapshotResponse.newBuilder().setTerm(0).setSuccess(true).build()
          : error;
    }
    if (responseType != code) {
      throw new InvalidProtocolBufferException("unexpected response type");
    }
    return response.getParserForType().parseFrom(body);
  }

  /**
   * Whether the follower has applied more than the offered snapshot holds, which happens when its
   * acknowledgements were lost. As a failure, this would make the leader offer it again forever.
   */
  private boolean isPastTheSnapshot(RpcRequests.ErrorResponse error) {
    return response instanceof RpcRequests.InstallSnapshotResponse
        && error.getErrorCode() == RaftError.ESTALE.getNumber();
  }

  /** The frame type for {@code message}, a response to a request of this type. */
  int responseTypeOf(Message message) {
    return message instanceof RpcRequests.ErrorResponse ? ERROR : code;
  }
}
