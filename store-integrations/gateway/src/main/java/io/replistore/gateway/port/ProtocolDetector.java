package io.replistore.gateway.port;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.rpc.GrpcCallers;
import io.replistore.gateway.rpc.GrpcStream;
import io.replistore.gateway.service.CallerFactory;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.shaded.grpc.Attributes;
import io.replistore.gateway.shaded.grpc.Grpc;
import io.replistore.gateway.shaded.grpc.netty.GrpcHttp2ConnectionHandler;
import io.replistore.gateway.shaded.grpc.netty.InternalProtocolNegotiationEvent;
import io.replistore.gateway.shaded.grpc.netty.InternalProtocolNegotiators;
import io.replistore.gateway.shaded.grpc.netty.ProtocolNegotiationEvent;
import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.ByteBufUtil;
import io.replistore.gateway.shaded.netty.buffer.Unpooled;
import io.replistore.gateway.shaded.netty.channel.ChannelHandler;
import io.replistore.gateway.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.gateway.shaded.netty.channel.ChannelInboundHandlerAdapter;
import io.replistore.gateway.shaded.netty.channel.ChannelPipeline;
import io.replistore.gateway.shaded.netty.handler.ssl.SslHandler;
import io.replistore.gateway.shaded.netty.util.concurrent.Future;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Detects a connection's protocol from its first bytes, and installs the matching handlers. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class ProtocolDetector extends ChannelInboundHandlerAdapter {
  private static final Log log = Slf4jLog.of(ProtocolDetector.class);

  /** The start of the HTTP/2 preface; no HTTP/1 method starts with it. */
  private static final byte[] PREFACE = "PRI * HTTP/2.0".getBytes(US_ASCII);

  private static final int TIMEOUT_SECONDS = 30;

  private final GrpcHttp2ConnectionHandler grpc;
  private final Protocols protocols;
  private final Optional<ServerTls> tls;
  private final List<ListenEndpoint> listeners;
  private final ConnectionCount count;

  // Confined to the connection's thread.
  private ByteBuf read = Unpooled.EMPTY_BUFFER;
  private ProtocolNegotiationEvent event = InternalProtocolNegotiationEvent.getDefault();
  private @Nullable Future<?> timeoutTask;

  ProtocolDetector(
      GrpcHttp2ConnectionHandler grpc,
      Protocols protocols,
      Optional<ServerTls> tls,
      List<ListenEndpoint> listeners,
      ConnectionCount count) {
    this.grpc = grpc;
    this.protocols = protocols;
    this.tls = tls;
    this.listeners = listeners;
    this.count = count;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    count.add(context.channel());
    timeoutTask =
        context.executor().schedule(() -> context.close(), TIMEOUT_SECONDS, TimeUnit.SECONDS);
    ListenEndpoint listener = ListenEndpoint.of(listeners, context.channel().localAddress());
    try {
      tls.filter(used -> listener.takesTls())
          .map(used ->
              listener.takesPlaintext() ? used.optionalHandler() : used.handler(context.channel()))
          .ifPresent(handler -> context.pipeline().addBefore(context.name(), "tls", handler));
    } catch (Throwable e) { // The supplier of the certificate is the application's.
      log.warn("rejecting a connection: no server certificate is available", e);
      context.close();
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    read.release();
    if (timeoutTask != null) {
      timeoutTask.cancel(false);
    }
  }

  /**
   * gRPC passes the connection's attributes in this event. It is held until the first bytes arrive.
   */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object happened) {
    if (happened instanceof ProtocolNegotiationEvent known) {
      event = known;
    } else {
      context.fireUserEventTriggered(happened);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    read = Unpooled.wrappedBuffer(read, (ByteBuf) message);
    int length = Math.min(read.readableBytes(), PREFACE.length);
    boolean isPreface =
        ByteBufUtil.equals(read, read.readerIndex(), Unpooled.wrappedBuffer(PREFACE), 0, length);
    SocketAddress local = context.channel().localAddress();
    boolean takesCalls = ListenEndpoint.of(listeners, local).takesCalls();
    boolean isAdmitted =
        protocols.admission().admits(local, CallerFactory.certificates(session(context)));
    ConnectionResources connection = protocols.connections().open(isAdmitted);
    if (!isPreface) {
      transfer(
          context, connection, protocols.http().handlers(session(context), takesCalls, connection));
    } else if (!takesCalls) {
      context.close();
    } else if (length == PREFACE.length) {
      protocols.grpcLimits().accept(grpc, connection);
      transfer(context, connection, InternalProtocolNegotiators.serverPlaintext().newHandler(grpc));
      // The handler that was just added has taken its place now.
    }
  }

  private static @Nullable SSLSession session(ChannelHandlerContext context) {
    SslHandler encryption = context.pipeline().get(SslHandler.class);
    return encryption == null ? null : encryption.engine().getSession();
  }

  private void transfer(
      ChannelHandlerContext context, ConnectionResources connection, ChannelHandler... next) {
    ChannelPipeline pipeline = context.pipeline();
    String after = context.name();
    for (ChannelHandler handler : next) {
      String name = handler.getClass().getSimpleName();
      pipeline.addAfter(after, name, handler);
      after = name;
    }
    context.fireUserEventTriggered(described(context, connection));
    ByteBuf all = read;
    read = Unpooled.EMPTY_BUFFER;
    context.fireChannelRead(all);
    context.fireChannelReadComplete();
    pipeline.remove(this);
  }

  private ProtocolNegotiationEvent described(
      ChannelHandlerContext context, ConnectionResources connection) {
    SSLSession session = session(context);
    Attributes.Builder attributes =
        InternalProtocolNegotiationEvent.getAttributes(event).toBuilder()
            .set(GrpcCallers.CONNECTION, connection)
            .set(GrpcStream.CONNECTION, new GrpcStream.Connection(context.channel(), grpc));
    if (session != null) {
      attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
    }
    return InternalProtocolNegotiationEvent.withAttributes(event, attributes.build());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    log.debug("connection failed before its first request", failure);
    context.close();
  }
}
