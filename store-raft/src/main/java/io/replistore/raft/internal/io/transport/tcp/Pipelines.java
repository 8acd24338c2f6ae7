package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.channel.ChannelFutureListener;
import io.replistore.raft.shaded.netty.channel.ChannelOption;
import io.replistore.raft.shaded.netty.channel.ChannelOutboundInvoker;
import io.replistore.raft.shaded.netty.channel.FixedRecvByteBufAllocator;
import io.replistore.raft.shaded.netty.handler.flush.FlushConsolidationHandler;
import io.replistore.raft.shaded.netty.handler.ssl.SslHandler;
import io.replistore.raft.shaded.netty.util.concurrent.Future;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/** What the channels of both sides have in common. */
final class Pipelines {
  private static final int FLUSHES_MAX = 64;

  private Pipelines() {}

  static void configure(Channel channel) {
    channel.config().setAllocator(HeapAllocator.INSTANCE);
    // MemberChannel enlarges the buffer to what it has received.
    channel.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(1));
    channel.config().setOption(ChannelOption.TCP_NODELAY, true);
    channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
  }

  /** Closes the channel; its handlers are notified. */
  static void close(ChannelOutboundInvoker channel) {
    Future<Void> _ = channel.close();
  }

  /** Sends the bytes; on failure the channel is closed and its handlers are notified. */
  static void send(ChannelOutboundInvoker channel, ByteBuf bytes, ChannelFutureListener listener) {
    Future<Void> _ = channel.writeAndFlush(bytes).addListener(listener);
  }

  /** Runs {@code action} when the channel has closed. */
  static void onClosed(Channel channel, Runnable action) {
    Future<Void> _ = channel.closeFuture().addListener(done -> action.run());
  }

  /** Adds the handlers for TLS, which come first. */
  static void tls(Channel channel, SSLEngine engine, TcpLimits limits, Executor handshakes) {
    SslHandler handler = new SslHandler(engine, handshakes);
    handler.setHandshakeTimeoutMillis(limits.handshakeTimeout().toMillis());
    channel.pipeline().addLast(handler).addLast(new WriteSlicer(channel));
  }

  /** Adds all handlers except those for TLS. */
  static void plain(Channel channel, TcpLimits limits, HandshakeHandler handshake) {
    channel
        .pipeline()
        .addLast(new FlushConsolidationHandler(FLUSHES_MAX, true))
        .addLast(new LengthDecoder(limits.frameBytesMax()))
        .addLast(handshake);
  }
}
