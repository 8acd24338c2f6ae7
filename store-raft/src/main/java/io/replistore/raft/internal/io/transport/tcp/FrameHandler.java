package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.raft.shaded.netty.channel.ChannelInboundHandlerAdapter;
import io.replistore.raft.shaded.netty.handler.codec.DecoderException;
import java.util.function.BiConsumer;

/** Passes the frames and the end of a connection to its listener. */
final class FrameHandler extends ChannelInboundHandlerAdapter {
  private final TcpPort port;
  private final ConnectionListener listener;
  private final BiConsumer<Object, String> rejections;
  private String reason = "the other side has closed the connection";
  private boolean ended;

  /** A handler that reports the kind and the reason of invalid frames to {@code rejections}. */
  FrameHandler(TcpPort port, ConnectionListener listener, BiConsumer<Object, String> rejections) {
    this.port = port;
    this.listener = listener;
    this.rejections = rejections;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    // While the connection is being closed, ignore frames that are still in the buffer.
    if (!ended && !port.isClosed()) {
      listener.onFrame((Frame) message);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof TcpConnection.CloseRequest request) {
      end(context, request.reason());
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    try {
      endAfter(context, cause);
    } catch (Error e) {
      // Closing is what recovers from an error in a handler, and Netty would only log this one.
      ThreadFailures.ofThread().report(e);
    }
  }

  private void endAfter(ChannelHandlerContext context, Throwable cause) {
    String text = Causes.describe(cause);
    port.logIfOutOfMemory(context.channel(), cause);
    if (!ended && cause instanceof DecoderException) {
      rejections.accept(Causes.kindOf(cause), text);
    }
    end(context, text);
  }

  private void end(ChannelHandlerContext context, String why) {
    if (!ended) {
      ended = true;
      reason = why;
      Pipelines.close(context);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    ended = true;
    if (!port.isClosed()) {
      try {
        listener.onClosed(reason);
      } catch (Error e) {
        ThreadFailures.ofThread().report(e); // Nothing else would fail its calls or reconnect.
      }
    }
  }
}
