package io.replistore.gateway.port;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.TxnResponse;
import io.replistore.gateway.shaded.grpc.Server;
import io.replistore.gateway.shaded.grpc.ServerServiceDefinition;
import io.replistore.gateway.shaded.grpc.netty.NettyServerBuilder;
import io.replistore.gateway.shaded.grpc.stub.ServerCallStreamObserver;
import io.replistore.gateway.shaded.grpc.stub.ServerCalls;
import io.replistore.gateway.shaded.netty.bootstrap.Bootstrap;
import io.replistore.gateway.shaded.netty.buffer.ByteBuf;
import io.replistore.gateway.shaded.netty.buffer.Unpooled;
import io.replistore.gateway.shaded.netty.channel.Channel;
import io.replistore.gateway.shaded.netty.channel.ChannelInboundHandlerAdapter;
import io.replistore.gateway.shaded.netty.channel.ChannelOption;
import io.replistore.gateway.shaded.netty.channel.EventLoopGroup;
import io.replistore.gateway.shaded.netty.channel.SingleThreadIoEventLoop;
import io.replistore.gateway.shaded.netty.channel.local.LocalAddress;
import io.replistore.gateway.shaded.netty.channel.local.LocalChannel;
import io.replistore.gateway.shaded.netty.channel.local.LocalIoHandler;
import io.replistore.gateway.shaded.netty.channel.local.LocalServerChannel;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2CodecUtil;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Flags;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads gRPC's request path before the first gateway of a JVM opens its port. Otherwise the first
 * client, which is usually failing over, would wait for hundreds of classes. The call goes to a
 * temporary server through an in-process channel, so it needs no credentials, reaches no store and
 * counts in no metric.
 */
final class GrpcWarmUp {
  private static final Log log = Slf4jLog.of(GrpcWarmUp.class);

  private static final AtomicBoolean HAS_RUN = new AtomicBoolean();
  private static final long SECONDS_MAX = 10;
  private static final int STREAM = 1;

  /** The flag and the length that precede a gRPC message. */
  private static final int EMPTY_MESSAGE_BYTES = 5;

  private GrpcWarmUp() {}

  static void runOnce(ThreadFactory threads) {
    try {
      if (!HAS_RUN.getAndSet(true)) {
        run(threads);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | ExecutionException | TimeoutException e) {
      log.debug("cannot warm up gRPC; the first call will be slower", e);
    }
  }

  /** Returns when a call has been served. */
  static void run(ThreadFactory threads)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    EventLoopGroup loop = new SingleThreadIoEventLoop(null, threads, LocalIoHandler.newFactory());
    try {
      call(loop);
    } finally {
      loop.shutdownGracefully(0, SECONDS_MAX, TimeUnit.SECONDS)
          .awaitUninterruptibly(SECONDS_MAX, TimeUnit.SECONDS);
    }
  }

  private static void call(EventLoopGroup loop)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    CompletableFuture<Boolean> served = new CompletableFuture<>();
    LocalAddress address = new LocalAddress(GrpcWarmUp.class);
    Server server =
        NettyServerBuilder.forAddress(address)
            .channelFactory(LocalServerChannel::new)
            .bossEventLoopGroup(loop)
            .workerEventLoopGroup(loop)
            .withChildOption(
                ChannelOption.SO_KEEPALIVE, null) // Netty would warn that it is unknown.
            .directExecutor()
            .addService(service(served))
            .build()
            .start();
    try {
      Channel client =
          new Bootstrap()
              .group(loop)
              .channel(LocalChannel.class)
              .disableResolver()
              .handler(new ChannelInboundHandlerAdapter())
              .connect(address)
              .sync()
              .channel();
      client.writeAndFlush(request()).get(SECONDS_MAX, TimeUnit.SECONDS);
      served.get(SECONDS_MAX, TimeUnit.SECONDS);
    } finally {
      server.shutdownNow(); // also closes the client's channel
      server.awaitTermination(SECONDS_MAX, TimeUnit.SECONDS);
    }
  }

  private static ServerServiceDefinition service(CompletableFuture<Boolean> served) {
    return ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
        .addMethod(
            KVGrpc.getTxnMethod(),
            ServerCalls.asyncUnaryCall((request, client) -> {
              ((ServerCallStreamObserver<?>) client).setOnCloseHandler(() -> served.complete(true));
              client.onNext(
                  TxnResponse.newBuilder().setHeader(ResponseHeader.newBuilder()).build());
              client.onCompleted();
            }))
        .build();
  }

  /** Written by hand, because gRPC's client would load as many classes again. */
  private static ByteBuf request() {
    ByteBuf headers = Unpooled.buffer();
    addHeader(headers, ":method", "POST");
    addHeader(headers, ":scheme", "http");
    addHeader(headers, ":path", "/" + KVGrpc.getTxnMethod().getFullMethodName());
    addHeader(headers, "content-type", "application/grpc");
    addHeader(headers, "te", "trailers");
    addHeader(headers, "grpc-timeout", SECONDS_MAX + "S");

    ByteBuf out = Unpooled.buffer().writeBytes(Http2CodecUtil.connectionPrefaceBuf());
    Http2CodecUtil.writeFrameHeader(out, 0, Http2FrameTypes.SETTINGS, new Http2Flags(), 0);
    Http2CodecUtil.writeFrameHeader(
        out,
        headers.readableBytes(),
        Http2FrameTypes.HEADERS,
        new Http2Flags().endOfHeaders(true),
        STREAM);
    out.writeBytes(headers);
    Http2CodecUtil.writeFrameHeader(
        out, EMPTY_MESSAGE_BYTES, Http2FrameTypes.DATA, new Http2Flags().endOfStream(true), STREAM);
    return out.writeZero(EMPTY_MESSAGE_BYTES);
  }

  /** A literal field without indexing (RFC 7541, section 6.2.2), for texts below 127 bytes. */
  private static void addHeader(ByteBuf out, String name, String value) {
    out.writeByte(0);
    out.writeByte(name.length()).writeCharSequence(name, US_ASCII);
    out.writeByte(value.length()).writeCharSequence(value, US_ASCII);
  }
}
