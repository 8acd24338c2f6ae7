package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.channel.ChannelFutureListener;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.raft.shaded.netty.channel.ChannelOutboundHandlerAdapter;
import io.replistore.raft.shaded.netty.channel.ChannelPromise;
import io.replistore.raft.shaded.netty.channel.CoalescingBufferQueue;
import io.replistore.raft.shaded.netty.util.concurrent.Future;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;

/**
 * Passes large writes to TLS in slices, and lets the network thread serve its other connections in
 * between. TLS encrypts all that it has at once, which takes seconds for a follower's backlog in a
 * cold JVM on busy CPUs. The leader would send no heartbeat in that time, and lose its leadership.
 */
final class WriteSlicer extends ChannelOutboundHandlerAdapter {
  /** Two TLS records. */
  static final int SLICE_BYTES = 32 << 10;

  /** While this is not empty, its next slice is scheduled. */
  private final CoalescingBufferQueue waiting;

  private int unflushedBytes;

  WriteSlicer(Channel channel) {
    waiting = new CoalescingBufferQueue(channel);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    ByteBuf bytes = (ByteBuf) message;
    if (waiting.isEmpty()) {
      if (bytes.readableBytes() <= SLICE_BYTES - unflushedBytes) {
        unflushedBytes += bytes.readableBytes();
        Future<Void> _ = context.write(bytes, promise);
        return;
      }
      scheduleSlice(context);
    }
    // A view, because the queue would append later frames to a composite buffer and so copy it.
    waiting.add(bytes.slice(), promise);
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    unflushedBytes = 0;
    context.flush();
  }

  /**
   * Not {@code execute}, because the loop runs all such tasks before it reads its sockets again.
   */
  private void scheduleSlice(ChannelHandlerContext context) {
    var _ = context.executor().schedule(() -> writeSlice(context), 0, TimeUnit.NANOSECONDS);
  }

  private void writeSlice(ChannelHandlerContext context) {
    if (waiting.isEmpty()) {
      return; // The connection has closed.
    }
    try {
      // Only a frame's last slice completes its promise, but any lost slice ends the connection.
      ChannelPromise written =
          context.newPromise().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
      ByteBuf slice = waiting.remove(SLICE_BYTES, written);
      if (!waiting.isEmpty()) {
        scheduleSlice(context);
      }
      Future<Void> _ = context.writeAndFlush(slice, written);
    } catch (RuntimeException | Error e) {
      context.fireExceptionCaught(e);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    waiting.releaseAndFailAll(new ClosedChannelException());
  }
}
