package io.replistore.gateway.port;

import io.replistore.gateway.shaded.grpc.netty.GrpcHttp2ConnectionHandler;
import io.replistore.gateway.shaded.grpc.netty.InternalProtocolNegotiator;
import io.replistore.gateway.shaded.netty.channel.ChannelHandler;
import io.replistore.gateway.shaded.netty.util.AsciiString;
import java.util.List;
import java.util.Optional;

/**
 * Handles the start of a connection. This gRPC interface is internal; the tests detect if an
 * upgrade changes it.
 */
final class PortNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
  private final Protocols protocols;
  private final Optional<ServerTls> tls;
  private final List<ListenEndpoint> listeners;
  private final ConnectionCount count;

  PortNegotiator(
      Protocols protocols,
      Optional<ServerTls> tls,
      List<ListenEndpoint> listeners,
      ConnectionCount count) {
    this.protocols = protocols;
    this.tls = tls;
    this.listeners = listeners;
    this.count = count;
  }

  @Override
  public AsciiString scheme() {
    return AsciiString.of(tls.isPresent() ? "https" : "http");
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    return new ProtocolDetector(grpc, protocols, tls, listeners, count);
  }

  @Override
  public void close() {}
}
