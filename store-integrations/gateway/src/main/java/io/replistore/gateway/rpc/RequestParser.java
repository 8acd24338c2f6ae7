package io.replistore.gateway.rpc;

import io.replistore.gateway.shaded.google.protobuf.InvalidProtocolBufferException;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.MethodDescriptor.Marshaller;
import io.replistore.gateway.shaded.grpc.MethodDescriptor.PrototypeMarshaller;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.grpc.protobuf.ProtoUtils;
import io.replistore.gateway.translate.EtcdStatus;
import java.io.InputStream;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Parses gRPC requests. If a parser throws, gRPC logs a stack trace and returns {@code UNKNOWN}, so
 * this one returns a supplier that throws the rejection when the call asks for its request.
 */
final class RequestParser<Q extends Message> implements Marshaller<Supplier<Q>> {
  /** The store accepts 256 nested transactions, and each takes two levels of messages. */
  private static final int DEPTH_MAX = 2 * 256 + 2;

  private final Marshaller<Q> messages;

  private RequestParser(Q prototype) {
    messages = ProtoUtils.marshallerWithRecursionLimit(prototype, DEPTH_MAX);
  }

  /** {@code method} with this parser. */
  static <Q extends Message, A> MethodDescriptor<Supplier<Q>, A> in(MethodDescriptor<Q, A> method) {
    Q prototype = ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
    return method.toBuilder(
            new RequestParser<>(Objects.requireNonNull(prototype)), method.getResponseMarshaller())
        .build();
  }

  @Override
  public Supplier<Q> parse(InputStream bytes) {
    try {
      Q request = messages.parse(bytes);
      return () -> request;
    } catch (StatusRuntimeException e) {
      Status rejection = rejection(e);
      return () -> {
        throw rejection.asRuntimeException();
      };
    }
  }

  private static Status rejection(StatusRuntimeException failure) {
    if (failure.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED) {
      return EtcdStatus.MESSAGE_TOO_LARGE.status(); // once it was decompressed
    }
    // Protobuf has no exception type for its recursion limit.
    boolean isTooDeep =
        failure.getCause() instanceof InvalidProtocolBufferException cause
            && String.valueOf(cause.getMessage()).contains("levels of nesting");
    return (isTooDeep ? EtcdStatus.TOO_MANY_OPERATIONS : EtcdStatus.MESSAGE_MALFORMED).status();
  }

  @Override
  public InputStream stream(Supplier<Q> request) {
    return messages.stream(request.get());
  }
}
