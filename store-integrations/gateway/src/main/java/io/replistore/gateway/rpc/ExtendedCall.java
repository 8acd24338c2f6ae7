package io.replistore.gateway.rpc;

import io.replistore.api.internal.ExtensionNames;
import io.replistore.gateway.service.Extensions;
import io.replistore.gateway.shaded.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.ServerCall;
import io.replistore.gateway.shaded.grpc.Status;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Carries {@link Extensions} in the metadata of a call. */
final class ExtendedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
  /** Bounded, because the names are constants of the gateway. */
  private static final Map<String, Metadata.Key<String>> KEYS = new ConcurrentHashMap<>();

  private final Extensions extensions;

  ExtendedCall(ServerCall<Q, A> call, Extensions extensions) {
    super(call);
    this.extensions = extensions;
  }

  static Extensions extensionsIn(Metadata headers) {
    return new Extensions(name -> headers.get(key(name)));
  }

  static Metadata.Key<String> key(String name) {
    return KEYS.computeIfAbsent(
        name,
        absent ->
            Metadata.Key.of(ExtensionNames.PREFIX + absent, Metadata.ASCII_STRING_MARSHALLER));
  }

  @Override
  public void sendHeaders(Metadata headers) {
    super.sendHeaders(withReplies(headers));
  }

  @Override
  public void close(Status status, Metadata trailers) {
    super.close(status, status.isOk() ? trailers : withReplies(trailers));
  }

  private Metadata withReplies(Metadata metadata) {
    extensions.replies().forEach((name, value) -> metadata.put(key(name), value));
    return metadata;
  }
}
