package io.replistore.raft.internal.io.transport.tcp;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.buffer.Unpooled;
import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends frames to a channel, with a limit on unsent bytes. A short frame for an idle, unencrypted
 * socket is written directly, because waking the network thread would take longer.
 */
final class TcpConnection implements Connection {
  /** Frames up to this size, such as heartbeats and keep-alives, have extra space reserved. */
  private static final int SHORT_BYTES_MAX = 1 << 10;

  private static final long SPACE_FOR_SHORT_BYTES = 1 << 20;

  /** The event that makes the handler of a connection close it, with the reason. */
  record CloseRequest(String reason) {}

  private final Channel channel;
  private final TcpLimits limits;
  private final AtomicLong unsent = new AtomicLong();

  /** The number of frames queued for the network thread and not written yet. */
  private final AtomicInteger queuedFrames = new AtomicInteger();

  /** Holds a short frame; null if only Netty may write. */
  @GuardedBy("this")
  private final @Nullable ByteBuffer direct;

  /** Whether Netty has written a frame, and so the handshake before it. */
  private volatile boolean hasWritten;

  TcpConnection(Channel channel, TcpLimits limits) {
    boolean isPlain =
        channel instanceof MemberChannel && channel.pipeline().get(SslHandler.class) == null;
    // With a heap buffer, the JDK would keep direct memory for each application thread.
    direct = isPlain ? ByteBuffer.allocateDirect(Integer.BYTES + SHORT_BYTES_MAX) : null;
    this.channel = channel;
    this.limits = limits;
  }

  @Override
  public synchronized boolean send(Frame frame) {
    int length = frame.length();
    boolean isIdle = hasWritten && unsent.get() == 0;
    if (!channel.isActive() || length > limits.frameBytesMax() || !take(length)) {
      return false;
    }
    // Copying a short body costs less than a composite buffer.
    boolean isShort = length <= SHORT_BYTES_MAX;
    ByteBuffer start = ByteBuffer.allocate(Integer.BYTES + (isShort ? length : Frame.HEAD_BYTES));
    start.putInt(length).put(frame.head());
    if (!isShort) {
      write(Unpooled.wrappedBuffer(start.array(), frame.body()), length);
    } else if (direct != null && isIdle) {
      writeDirectly(direct.clear().put(start.put(frame.body()).array()).flip(), length);
    } else {
      write(Unpooled.wrappedBuffer(start.put(frame.body()).array()), length);
    }
    return true;
  }

  private void writeDirectly(ByteBuffer frame, int length) {
    try {
      ((MemberChannel) channel).writeNow(frame);
      if (frame.hasRemaining()) {
        write(HeapAllocator.INSTANCE.heapBuffer(frame.remaining()).writeBytes(frame), length);
      } else {
        unsent.addAndGet(-length);
      }
    } catch (IOException e) {
      close(Causes.describe(e));
    } catch (RuntimeException | Error e) {
      close("a frame may be incomplete");
      throw e;
    }
  }

  private void write(ByteBuf bytes, int length) {
    writeInOrder(() ->
        Pipelines.send(
            channel,
            bytes,
            done -> {
              unsent.addAndGet(-length);
              hasWritten = true;
              if (!done.isSuccess()) {
                // Part of the frame may have been sent.
                close(Causes.describe(done.cause()));
              }
            }));
  }

  /**
   * Preserves order: Netty would let its own thread overtake earlier writes from other threads. A
   * follower rejects entries that arrive out of order, and all of them would be resent.
   */
  private void writeInOrder(Runnable write) {
    if (channel.eventLoop().inEventLoop() && queuedFrames.get() == 0) {
      write.run();
      return;
    }
    queuedFrames.incrementAndGet();
    onLoop(() -> {
      queuedFrames.decrementAndGet();
      write.run();
    });
  }

  private boolean take(int length) {
    long before = unsent.getAndAdd(length);
    long space = limits.unsentBytesMax() + (length <= SHORT_BYTES_MAX ? SPACE_FOR_SHORT_BYTES : 0);
    if (before == 0 || before + length <= space) {
      return true;
    }
    unsent.addAndGet(-length);
    return false;
  }

  @Override
  public long movedBytes() {
    return channel instanceof MemberChannel counting ? counting.movedBytes() : 0;
  }

  @Override
  public void setReading(boolean reading) {
    onLoop(() -> channel.config().setAutoRead(reading));
  }

  @Override
  public void close(String reason) {
    onLoop(() -> channel.pipeline().fireUserEventTriggered(new CloseRequest(reason)));
  }

  private void onLoop(Runnable action) {
    try {
      channel.eventLoop().execute(action);
    } catch (RejectedExecutionException e) {
      // This member is closing, and all of its connections with it.
    }
  }
}
