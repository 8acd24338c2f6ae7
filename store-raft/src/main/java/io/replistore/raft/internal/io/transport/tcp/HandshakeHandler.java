package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.buffer.Unpooled;
import io.replistore.raft.shaded.netty.channel.ChannelFutureListener;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.raft.shaded.netty.channel.ChannelInboundHandlerAdapter;
import io.replistore.raft.shaded.netty.handler.ssl.SslHandler;
import io.replistore.raft.shaded.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.replistore.raft.shaded.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles one side of a new connection until the handshake, an exchange of greetings, is complete.
 */
abstract class HandshakeHandler extends ChannelInboundHandlerAdapter {
  private final TcpLimits limits;
  private @Nullable Future<?> timeout;
  private boolean ready;
  private boolean isDone;

  HandshakeHandler(TcpLimits limits) {
    this.limits = limits;
  }

  /** The connection is open, and encrypted if there is a TLS configuration. */
  abstract void onReady(ChannelHandlerContext context);

  abstract void onHandshake(ChannelHandlerContext context, ByteBuffer handshake)
      throws Handshake.RejectedException;

  /** The greeting has failed, and the connection is being closed. */
  abstract void onFailed(
      ChannelHandlerContext context, ConnectFailure failure, Object kind, String reason);

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    timeout =
        context
            .executor()
            .schedule(
                () -> fail(context, "the handshake timed out"),
                limits.handshakeTimeout().toMillis(),
                TimeUnit.MILLISECONDS);
    if (context.channel().isActive()) {
      begin(context);
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    begin(context);
  }

  private void begin(ChannelHandlerContext context) {
    if (context.pipeline().get(SslHandler.class) == null) {
      ready(context);
    }
  }

  private void ready(ChannelHandlerContext context) {
    if (!ready) {
      ready = true;
      onReady(context);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (handshake.isSuccess()) {
        ready(context);
      } else {
        fail(context, handshake.cause());
      }
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (isDone) {
      return;
    }
    try {
      onHandshake(context, (ByteBuffer) message);
    } catch (Handshake.RejectedException e) {
      fail(context, e);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    fail(context, cause);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    String reason = "the other side closed the connection during the handshake";
    fail(context, ConnectFailure.CLOSED, reason, reason);
  }

  private void fail(ChannelHandlerContext context, Throwable cause) {
    ConnectFailure how = Causes.isClose(cause) ? ConnectFailure.CLOSED : Causes.classify(cause);
    fail(context, how, Causes.kindOf(cause), Causes.describe(cause));
  }

  final void fail(ChannelHandlerContext context, String reason) {
    fail(context, ConnectFailure.INCONCLUSIVE, reason, reason);
  }

  /** Fails the handshake, at most once. */
  private void fail(ChannelHandlerContext context, ConnectFailure how, Object kind, String reason) {
    if (finish()) {
      onFailed(context, how, kind, reason);
      Pipelines.close(context);
    }
  }

  /** Sends a rejection to the other side, and closes the connection. */
  final void reject(ChannelHandlerContext context, HandshakeRejection rejection) {
    if (finish()) {
      if (!rejection.isRoutine()) {
        onFailed(context, ConnectFailure.REJECTED, rejection.kind(), rejection.text());
      }
      Pipelines.send(
          context, framed(Handshake.reject(rejection.text())), ChannelFutureListener.CLOSE);
    }
  }

  /** Hands the connection over to {@code listener}. */
  final void succeed(
      ChannelHandlerContext context,
      TcpPort port,
      ConnectionListener listener,
      BiConsumer<Object, String> rejections) {
    if (finish()) {
      context.pipeline().get(LengthDecoder.class).onGreeted();
      context.pipeline().replace(this, "frames", new FrameHandler(port, listener, rejections));
      listener.onOpen(new TcpConnection(context.channel(), limits));
    }
  }

  private boolean finish() {
    if (isDone) {
      return false;
    }
    isDone = true;
    if (timeout != null) {
      timeout.cancel(false);
    }
    return true;
  }

  static ByteBuf framed(byte[] handshake) {
    return Unpooled.buffer(Integer.BYTES + handshake.length)
        .writeInt(handshake.length)
        .writeBytes(handshake);
  }
}
