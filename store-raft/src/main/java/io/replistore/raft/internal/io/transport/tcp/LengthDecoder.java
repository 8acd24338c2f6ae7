package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.shaded.netty.buffer.ByteBuf;
import io.replistore.raft.shaded.netty.buffer.Unpooled;
import io.replistore.raft.shaded.netty.channel.ChannelHandlerContext;
import io.replistore.raft.shaded.netty.channel.ChannelInboundHandlerAdapter;
import io.replistore.raft.shaded.netty.handler.codec.ByteToMessageDecoder;
import io.replistore.raft.shaded.netty.handler.codec.DecoderException;
import io.replistore.raft.shaded.netty.handler.codec.TooLongFrameException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the incoming bytes into messages: first the greeting, then frames. Before the greeting is
 * complete, it never buffers more than the longest greeting.
 *
 * <p>A {@link ByteToMessageDecoder} would fetch a list from a thread-local pool for each read. The
 * buffers are {@linkplain HeapAllocator unpooled arrays}, so they need no release.
 */
final class LengthDecoder extends ChannelInboundHandlerAdapter {
  private final int frameBytesMax;
  private boolean greeted;
  private ByteBuf rest = Unpooled.EMPTY_BUFFER;

  LengthDecoder(int frameBytesMax) {
    this.frameBytesMax = frameBytesMax;
  }

  /** Switches from the greeting to frames. */
  void onGreeted() {
    greeted = true;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object received) {
    rest = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), rest, (ByteBuf) received);
    for (Object message = next(); message != null; message = next()) {
      context.fireChannelRead(message);
    }
    rest = rest.isReadable() ? rest.discardSomeReadBytes() : Unpooled.EMPTY_BUFFER;
  }

  /** Removes the first message from {@link #rest}; null if it is incomplete. */
  private @Nullable Object next() {
    if (rest.readableBytes() < Integer.BYTES) {
      return null;
    }
    int length = rest.getInt(rest.readerIndex());
    int max = greeted ? frameBytesMax : Handshake.BYTES_MAX;
    if (length < 0 || length > max) {
      throw new TooLongFrameException("invalid message length of " + length + " bytes");
    }
    if (rest.readableBytes() - Integer.BYTES < length) {
      return null;
    }
    int start = rest.arrayOffset() + rest.readerIndex() + Integer.BYTES;
    ByteBuffer bytes = ByteBuffer.wrap(rest.array(), start, length);
    rest.skipBytes(Integer.BYTES + length);
    try {
      return greeted ? Frame.decode(bytes) : ByteBuffer.allocate(length).put(bytes).flip();
    } catch (Frame.MalformedException e) {
      throw new DecoderException(e);
    }
  }
}
